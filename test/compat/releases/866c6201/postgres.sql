SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA three_armies;
CREATE FUNCTION three_armies.replace_name() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    DELETE FROM three_armies.names WHERE stream = NEW.stream AND member = NEW.member AND sum IS NOT NULL;
    RETURN NEW;
  END $$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE UNLOGGED TABLE three_armies.guesses (
    key text NOT NULL COLLATE pg_catalog."C",
    points integer NOT NULL,
    expire bigint
);
CREATE TABLE three_armies.heads (
    stream text NOT NULL COLLATE pg_catalog."C",
    length integer NOT NULL,
    at bigint NOT NULL,
    version integer DEFAULT 1 NOT NULL,
    checksum bigint GENERATED ALWAYS AS (hashtextextended(((((((stream || ' '::text) || (length)::text) || ' '::text) || (at)::text) || ' '::text) || (version)::text), (0)::bigint)) STORED
)
WITH (fillfactor='70');
CREATE TABLE three_armies.log (
    stream text NOT NULL COLLATE pg_catalog."C",
    after integer NOT NULL,
    commands text NOT NULL,
    lines text NOT NULL,
    sum bigint NOT NULL
);
CREATE TABLE three_armies.names (
    stream text NOT NULL COLLATE pg_catalog."C",
    member text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL,
    checksum bigint GENERATED ALWAYS AS (hashtextextended(((((stream || ' '::text) || member) || ' '::text) || name), (0)::bigint)) STORED,
    sum bigint
);
CREATE TABLE three_armies.version (
    number integer NOT NULL
);
INSERT INTO three_armies.heads VALUES ('room/7FAPT2', 46, 1767604055900, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/TWl__I8FUgh2', 230, 1767603680800, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/R1JWPrBkKCe8', 74, 1767603813000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/N3P5QA', 19, 1767603813000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/--vg1imhckYw', 402, 1767603681000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/JPYVIfiWtAGA', 284, 1767603681200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/C3dmpgzgGBCo', 165, 1767603857100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/YuY-PNpBlyR8', 302, 1767603681400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/W534NA', 28, 1767603857700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/pP9aaBrZ9BWM', 42, 1767603636900, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/v75FlyA1chmU', 115, 1767603868300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/26HDGY', 12, 1767603658300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/YSSYTR', 55, 1767603797700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/TKXHYT', 8, 1767603797700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/GFGKMT', 17, 1767603798700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/kICyZ2qon5Y1', 230, 1767603785800, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/6jBfHjcZgoC9', 21, 1767603663700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/GJX7MG', 8, 1767603663700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/JokdFeaF6uTw', 173, 1767604040800, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/5Eo14ULIeOV7', 302, 1767603759700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('key/links', 1, 1767603759900, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/VBWD68', 9, 1767603760000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/3U_MddEfAa9Z', 15, 1767603760000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/AGP883', 77, 1767604271700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/6YTS4C', 26, 1767604281500, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 1, 1767603761300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/GrEBIaGqt8Ac', 63, 1767603927900, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/ECEQ8S', 27, 1767603839800, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/QFwQTXV8ElF1', 36, 1767603828300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/XAMZTA', 7, 1767603829000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/C6xvW--4I1lc', 10, 1767603829000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/DJQN3A', 20, 1767603829100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/NQDB56', 139, 1767604282300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/cf0f0t15cqqb', 18, 1767603832900, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/VJSR3E', 50, 1767604292400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/clXoCfbGXEiz', 8, 1767603929800, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/z_LmGw-cPOhP', 46, 1767604055200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/ZUP4C-wi1oHu', 87, 1767604069900, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/PX4SQY', 87, 1767604293100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/V23GXW', 109, 1767604245400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/_AnHtHWYZChH', 9, 1767604216400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/GJFEJJ', 11, 1767604216400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/JpPYRU9snyKp', 124, 1767604163800, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/Q7P22P', 12, 1767604216400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/FNS3M7', 10, 1767604210300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/BVV829', 10, 1767604216700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/N3F32K', 20, 1767604232100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/qwUGH0X2zlTh', 18, 1767604200300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/4F4V26', 8, 1767604211200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/X74ZVQ', 21, 1767604200400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/QusadmC-bSNL', 44, 1767604192000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/HdbJz6WHCzxg', 24, 1767604219000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/BKZ7YB', 15, 1767604192200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/EK7HEB', 7, 1767604193200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/NRRMd3KUT3co', 10, 1767604193200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/8GImPlppnDjp', 44, 1767604179500, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/XX838H', 19, 1767604212700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/EA7AFN', 9, 1767604219500, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/G3S5XN', 12, 1767604194500, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/RWMS7Q', 5, 1767604213300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/hJ8MEgO_IVcO', 13, 1767604204600, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/ffBVWkQd69oU', 11, 1767604195500, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/S97N35', 10, 1767604204600, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/Y38QMA', 61, 1767604214400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/HFRCZG', 50, 1767604182300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/K67P3J', 115, 1767604297000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Hn5iWwTYEUGn', 23, 1767604222800, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/dr4nwD7uNH9m', 10, 1767604207400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/YFKR43', 9, 1767604207400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/fqzp25nrwNCU', 12, 1767604227900, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/h_tZNEaoBdiq', 7, 1767604224000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/YdYcVK9wLv0c', 42, 1767604241400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/TE6YDC', 9, 1767604224100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/DWBP76', 9, 1767604241400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/BLcLu-j9hvHm', 12, 1767604235100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/FK2Y6J', 12, 1767604235100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/HA2B34', 8, 1767604243000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/kQtakXlMGtO3', 20, 1767604244700, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/DDJ25Q', 10, 1767604245400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/knCOJaExRZNr', 202, 1767604294100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/nIJOfLu6bFsn', 20, 1767604246200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/M8ZGR8', 20, 1767604267400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/WMNDM2', 31, 1767604267900, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/YZMKE4', 25, 1767604261200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/qwcAQopJeiHX', 8, 1767604269600, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/D5GZNR', 33, 1767604270200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/SKK5wYkbxRWu', 8, 1767604270400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/uzlJTSoIiTXe', 201, 1767604281400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/7N7P78', 136, 1767604264400, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/TS6MkTmR_jN9', 12, 1767604254200, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/5BTCX4', 16, 1767604282300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/xX2okfMm740p', 170, 1767604267000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/CWF5Z3', 17, 1767604293100, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/w58vXf61gJoM', 16, 1767604295600, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/IERYgyA3ssqn', 8, 1767604296300, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/SGT8PN', 39, 1767604297000, 8, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/f8z-HBR6x7TZ', 13, 1767604298600, 8, DEFAULT);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 0, '', '{"type":"opened","code":"26HDGY","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"RQ3ppuW_1CMiw4D6ZYfuqYFT83hDMOsbquAjYDVjMiE"}', 1032344082);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 2, 'm1:command-1', '{"type":"sat","member":"m1","seat":"P1"}', 3036085678);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 3, '', '{"type":"joined","member":"m2","token":"utGecaq5gXFdTcOIyZDjyGQ67nZN31A2Q_-wEyRFlbQ"}', 2107541550);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 4, 'm2:command-2', '{"type":"sat","member":"m2","seat":"P2"}', 3920235658);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 5, '', '{"type":"joined","member":"m3","token":"SkDeB6X62y-PqAVrmD3uHWG5DT6J9EHGc6c3SdBwIZA"}', 2231821239);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 6, 'm3:command-3', '{"type":"sat","member":"m3","seat":"A1"}', 910182146);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 7, '', '{"type":"joined","member":"m4","token":"kCDZ49uOsPI7HdDlucTmdZjpqZ0jfh3mYJdePYdgWw0"}', 2147337668);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 8, 'm4:command-4', '{"type":"sat","member":"m4","seat":"A2"}', 3208356490);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 9, 'm1:command-5', '{"type":"begun","session":"pP9aaBrZ9BWM"}', 453933129);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 0, '', '{"format":"three-armies.record/1","id":"pP9aaBrZ9BWM","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 953599272);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 5, 'm1:command-6', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 719723534);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3431112154);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 11, 'm3:command-7', '{"seq":11,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 2794590204);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 13, 'm4:command-8', '{"seq":13,"at":1200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1700,"fate":"arrive","until":null}', 232158144);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 15, '', '{"seq":15,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1845473838);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 16, '', '{"seq":16,"at":1700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 562525405);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 17, 'm1:command-9', '{"seq":17,"at":1800,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1800,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1800,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2300,"fate":"arrive","until":null}
{"seq":20,"at":1800,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2300,"fate":"arrive","until":null}', 1563955106);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 21, '', '{"seq":21,"at":2300,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2300,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 3346914268);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 23, 'm3:command-10', '{"seq":23,"at":2400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":2900,"fate":"arrive","until":null}', 1007920599);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 25, '', '{"seq":25,"at":2900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 3866192644);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 26, 'm4:command-11', '{"seq":26,"at":3000,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3000,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3500,"fate":"arrive","until":null}', 132121483);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 28, '', '{"seq":28,"at":3500,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3180789983);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 29, 'm1:command-12', '{"seq":29,"at":3600,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 3011281318);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 30, 'm1:command-13', '{"seq":30,"at":3700,"type":"sent","letter":{"id":"qh2vtk0gzt0m","from":"P1","to":"P2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3700,"type":"sent","letter":{"id":"t6cs23zk4fqb","from":"P1","to":"A1","kind":"announce","value":"06:00"}}
{"seq":32,"at":3700,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":33,"at":3700,"type":"departed","letter":"qh2vtk0gzt0m","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":34,"at":3700,"type":"departed","letter":"t6cs23zk4fqb","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":35,"at":3700,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}', 2737783521);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 36, '', '{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}
{"seq":37,"at":4200,"type":"delivered","letter":"qh2vtk0gzt0m","copy":1}
{"seq":38,"at":4200,"type":"delivered","letter":"t6cs23zk4fqb","copy":1}', 1469523346);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 39, 'm1:command-14', '{"seq":39,"at":4300,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 1377914062);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 40, 'm2:command-15', '{"seq":40,"at":4400,"type":"ordered","army":2,"by":"P2","value":"06:00"}', 586732253);
INSERT INTO three_armies.log VALUES ('session/pP9aaBrZ9BWM', 41, 'm1:command-16', '{"seq":41,"at":34700,"type":"ended"}', 171723153);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 10, '', '{"type":"over"}', 1288919584);
INSERT INTO three_armies.log VALUES ('room/26HDGY', 11, 'm2:command-17', '{"type":"took-over","member":"m2"}', 3417463476);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 182, '', '{"seq":182,"at":1922,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 2226444209);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 183, '', '{"seq":183,"at":2370,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 3564505842);
INSERT INTO three_armies.log VALUES ('room/GJX7MG', 0, '', '{"type":"opened","code":"GJX7MG","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1"},{"do":"ask","topic":"majorities"}]}}}
{"type":"joined","member":"m1","token":"qCq113ky8yAm2V4vvtIVoxYO_GVdPzNpINJ7GX9skD4"}', 3597696579);
INSERT INTO three_armies.log VALUES ('room/GJX7MG', 2, 'm1:command-18', '{"type":"sat","member":"m1","seat":"A1"}', 956356427);
INSERT INTO three_armies.log VALUES ('room/GJX7MG', 3, 'm1:command-19', '{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 513944039);
INSERT INTO three_armies.log VALUES ('room/GJX7MG', 6, 'm1:command-20', '{"type":"begun","session":"6jBfHjcZgoC9"}', 2467123634);
INSERT INTO three_armies.log VALUES ('session/6jBfHjcZgoC9', 0, '', '{"format":"three-armies.record/1","id":"6jBfHjcZgoC9","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1"},{"do":"ask","topic":"majorities"}]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 2148697808);
INSERT INTO three_armies.log VALUES ('session/6jBfHjcZgoC9', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 1099032538);
INSERT INTO three_armies.log VALUES ('session/6jBfHjcZgoC9', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 103394859);
INSERT INTO three_armies.log VALUES ('session/6jBfHjcZgoC9', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3781653089);
INSERT INTO three_armies.log VALUES ('session/6jBfHjcZgoC9', 15, 'm1:command-21', '{"seq":15,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 510950742);
INSERT INTO three_armies.log VALUES ('session/6jBfHjcZgoC9', 17, '', '{"seq":17,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":2800,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":2800,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"majorities"}}', 1728108710);
INSERT INTO three_armies.log VALUES ('session/6jBfHjcZgoC9', 20, 'm1:command-22', '{"seq":20,"at":4500,"type":"ended"}', 27960741);
INSERT INTO three_armies.log VALUES ('room/GJX7MG', 7, '', '{"type":"over"}', 1948156275);
INSERT INTO three_armies.log VALUES ('room/AGP883', 0, '', '{"type":"opened","code":"AGP883","settings":{"mission":1,"protocol":"march","armies":3,"clock":"relaxed","road":"SILKROAD","level":"coached","pace":[60000,60000],"dawn":1000,"campaign":true,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"L8rkp9aKFxy3v9ntfZMUzg5B-Ti5T9ptjz4Rewggwk8"}', 1926790311);
INSERT INTO three_armies.log VALUES ('room/AGP883', 2, 'm1:command-23', '{"type":"sat","member":"m1","seat":"P1"}', 2490859901);
INSERT INTO three_armies.log VALUES ('room/AGP883', 3, '', '{"type":"joined","member":"m2","token":"vVl2UgwZi1zy2JysMmpKjHks7EC78IBESWDa-myuDtI"}', 543010433);
INSERT INTO three_armies.log VALUES ('room/AGP883', 4, 'm2:command-24', '{"type":"sat","member":"m2","seat":"P2"}', 2551545700);
INSERT INTO three_armies.log VALUES ('room/AGP883', 5, '', '{"type":"joined","member":"m3","token":"QgBHsS9QKbV9tuoSLWt3NsKQg8fn-xpsb7lPXVOEDTs"}', 2111484943);
INSERT INTO three_armies.log VALUES ('room/AGP883', 6, 'm3:command-25', '{"type":"sat","member":"m3","seat":"P3"}', 3303529914);
INSERT INTO three_armies.log VALUES ('room/AGP883', 7, '', '{"type":"joined","member":"m4","token":"y1ozNjLUHQ82KxZfMrYRSCobqXwB3q8E56XptDPGpPU"}', 3265818919);
INSERT INTO three_armies.log VALUES ('room/AGP883', 8, 'm4:command-26', '{"type":"sat","member":"m4","seat":"A1"}', 2387631243);
INSERT INTO three_armies.log VALUES ('room/AGP883', 9, '', '{"type":"joined","member":"m5","token":"clJn55ea1cQBbojj8GW0p7Viy53iOvTvoBISiWDfxac"}', 72481697);
INSERT INTO three_armies.log VALUES ('room/AGP883', 10, 'm5:command-27', '{"type":"sat","member":"m5","seat":"A2"}', 3896261613);
INSERT INTO three_armies.log VALUES ('room/AGP883', 11, '', '{"type":"joined","member":"m6","token":"y-Doogog9_XXAN7Ty7rinGnrNKwztQaBzmRE65q62Ho"}', 233799453);
INSERT INTO three_armies.log VALUES ('room/AGP883', 12, 'm6:command-28', '{"type":"sat","member":"m6","seat":"A3"}', 2551540337);
INSERT INTO three_armies.log VALUES ('room/AGP883', 13, 'm1:command-29', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":1,"campaign":true}}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"sat","member":"m4","seat":"A1"}
{"type":"sat","member":"m5","seat":"A2"}
{"type":"sat","member":"m6","seat":"A3"}
{"type":"begun","session":"TWl__I8FUgh2"}', 3478897174);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"TWl__I8FUgh2","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"09:00","P3":"04:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"},{"P1":"08:00","P2":"04:00","P3":"10:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A2","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A2","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A1","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A1","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"08:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A2","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.vanguard.6","from":"A2","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"08:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A3","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A3","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A1","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A1","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"08:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A3","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"08:00"}},"reply":{"id":"1.vanguard.12","from":"A3","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"08:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A2","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.vanguard.15","from":"A2","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A1","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A1","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"08:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A1","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"1.vanguard.18","from":"A1","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"08:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A1","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A1","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A2","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A2","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"07:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A1","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"2.vanguard.6","from":"A1","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"07:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A3","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A3","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A2","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A2","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A3","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"2.vanguard.12","from":"A3","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"07:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A1","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"2.vanguard.15","from":"A1","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"07:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A2","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A2","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"07:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A2","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"2.vanguard.18","from":"A2","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"07:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A3","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A3","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A2","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A2","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"10:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A3","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"3.vanguard.6","from":"A3","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A1","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A1","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A2","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A2","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"10:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A1","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"10:00"}},"reply":{"id":"3.vanguard.12","from":"A1","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"10:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A3","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"3.vanguard.15","from":"A3","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A2","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A2","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"10:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A2","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"3.vanguard.18","from":"A2","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"10:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":164,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":165,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":166,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":167,"at":0,"type":"seated","seat":"A2","player":"m5","bot":false}
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m6","bot":false}', 4181089374);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 169, 'm2:command-30', '{"seq":169,"at":700,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":700,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":700,"type":"sent","letter":{"id":"3rvpmmjx8hz5","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":700,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":700,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":700,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1814,"fate":"arrive","until":null}
{"seq":175,"at":700,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1746,"fate":"arrive","until":null}
{"seq":176,"at":700,"type":"departed","letter":"3rvpmmjx8hz5","copy":1,"due":1766,"fate":"arrive","until":null}
{"seq":177,"at":700,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":1922,"fate":"arrive","until":null}
{"seq":178,"at":700,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2370,"fate":"arrive","until":null}', 1025429732);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 179, '', '{"seq":179,"at":1746,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 3121635758);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 180, '', '{"seq":180,"at":1766,"type":"delivered","letter":"3rvpmmjx8hz5","copy":1}', 3957902429);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 181, '', '{"seq":181,"at":1814,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 1554386744);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 184, 'm1:command-32', '{"seq":184,"at":2900,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":2900,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":2900,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4497,"fate":"arrive","until":null}
{"seq":187,"at":2900,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4889,"fate":"arrive","until":null}', 2007641705);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 188, '', '{"seq":188,"at":4497,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 1362335633);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 189, '', '{"seq":189,"at":4889,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 3630508785);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 190, 'm4:command-33', '{"seq":190,"at":5000,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"08:00"}}}
{"seq":191,"at":5000,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":9066,"fate":"arrive","until":null}', 3349252943);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 192, 'm5:command-34', '{"seq":192,"at":5100,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":193,"at":5100,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9361,"fate":"arrive","until":null}', 59245196);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 194, '', '{"seq":194,"at":9066,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 1084159920);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 195, '', '{"seq":195,"at":9361,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 2526840483);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 196, 'm1:command-35', '{"seq":196,"at":9700,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"08:00"}}
{"seq":197,"at":9700,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"08:00"}}
{"seq":198,"at":9700,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10928,"fate":"arrive","until":null}
{"seq":199,"at":9700,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10819,"fate":"arrive","until":null}', 2760831859);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 200, '', '{"seq":200,"at":10819,"type":"delivered","letter":"1.vyevg48cqg54","copy":1}', 2748371086);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 201, '', '{"seq":201,"at":10928,"type":"delivered","letter":"1.5jcmwswhcbyf","copy":1}', 3391245082);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 202, 'm4:command-36', '{"seq":202,"at":11800,"type":"answered","by":"A1","re":"1.5jcmwswhcbyf","notebook":{"promised":19,"accepted":{"n":19,"value":"08:00"}},"reply":{"id":"1.fhdfrks16n4x","from":"A1","to":"P1","n":19,"re":"1.5jcmwswhcbyf","kind":"accepted","value":"08:00"}}
{"seq":203,"at":11800,"type":"galloped","by":"A1","fort":1}
{"seq":204,"at":11800,"type":"departed","letter":"1.fhdfrks16n4x","copy":1,"due":12300,"fate":"arrive","until":null}', 152522082);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 205, '', '{"seq":205,"at":12300,"type":"delivered","letter":"1.fhdfrks16n4x","copy":1}', 701217738);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 206, 'm5:command-37', '{"seq":206,"at":12400,"type":"answered","by":"A2","re":"1.vyevg48cqg54","notebook":{"promised":19,"accepted":{"n":19,"value":"08:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"08:00"}}
{"seq":207,"at":12400,"type":"galloped","by":"A2","fort":1}
{"seq":208,"at":12400,"type":"departed","letter":"1.xmzcqszsvrmc","copy":1,"due":12900,"fate":"arrive","until":null}', 3035389548);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 209, '', '{"seq":209,"at":12900,"type":"delivered","letter":"1.xmzcqszsvrmc","copy":1}', 2605914657);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 210, 'm1:command-38', '{"seq":210,"at":13000,"type":"claimed","by":"P1","n":19,"value":"08:00","evidence":["1.fhdfrks16n4x","1.xmzcqszsvrmc"],"fort":1}
{"seq":211,"at":13000,"type":"sent","letter":{"id":"1.ynk97ng083vg","from":"P1","to":"P2","kind":"announce","value":"08:00"}}
{"seq":212,"at":13000,"type":"sent","letter":{"id":"1.b7skq2wb123r","from":"P1","to":"P3","kind":"announce","value":"08:00"}}
{"seq":213,"at":13000,"type":"sent","letter":{"id":"1.ccpgc37w91rb","from":"P1","to":"A1","kind":"announce","value":"08:00"}}
{"seq":214,"at":13000,"type":"sent","letter":{"id":"1.2znr6d7x40j9","from":"P1","to":"A2","kind":"announce","value":"08:00"}}
{"seq":215,"at":13000,"type":"sent","letter":{"id":"1.86ghr2rtfxdb","from":"P1","to":"A3","kind":"announce","value":"08:00"}}
{"seq":216,"at":13000,"type":"ordered","army":1,"by":"P1","value":"08:00","fort":1}
{"seq":217,"at":13000,"type":"departed","letter":"1.ynk97ng083vg","copy":1,"due":14000,"fate":"arrive","until":null}
{"seq":218,"at":13000,"type":"departed","letter":"1.b7skq2wb123r","copy":1,"due":14000,"fate":"arrive","until":null}
{"seq":219,"at":13000,"type":"departed","letter":"1.ccpgc37w91rb","copy":1,"due":14000,"fate":"arrive","until":null}
{"seq":220,"at":13000,"type":"departed","letter":"1.2znr6d7x40j9","copy":1,"due":14000,"fate":"arrive","until":null}
{"seq":221,"at":13000,"type":"departed","letter":"1.86ghr2rtfxdb","copy":1,"due":14000,"fate":"arrive","until":null}', 897934521);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 222, '', '{"seq":222,"at":14000,"type":"delivered","letter":"1.2znr6d7x40j9","copy":1}
{"seq":223,"at":14000,"type":"delivered","letter":"1.86ghr2rtfxdb","copy":1}
{"seq":224,"at":14000,"type":"delivered","letter":"1.b7skq2wb123r","copy":1}
{"seq":225,"at":14000,"type":"delivered","letter":"1.ccpgc37w91rb","copy":1}
{"seq":226,"at":14000,"type":"delivered","letter":"1.ynk97ng083vg","copy":1}
{"seq":227,"at":14000,"type":"ordered","fort":1,"army":2,"by":"A2","value":"08:00","standing":true}
{"seq":228,"at":14000,"type":"ordered","fort":1,"army":3,"by":"A3","value":"08:00","standing":true}', 1397325156);
INSERT INTO three_armies.log VALUES ('session/TWl__I8FUgh2', 229, 'm1:command-39', '{"seq":229,"at":15100,"type":"ended"}', 2211667699);
INSERT INTO three_armies.log VALUES ('room/AGP883', 21, '', '{"type":"over"}', 3678394570);
INSERT INTO three_armies.log VALUES ('room/AGP883', 22, '', '{"type":"scored","session":"TWl__I8FUgh2","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":15100,"progress":{"taken":1,"of":4,"road":"SILKROAD","edition":2}}}', 1762878732);
INSERT INTO three_armies.log VALUES ('room/AGP883', 23, 'm1:command-40', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":2,"campaign":true}}
{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m3","seat":"A3"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"sat","member":"m5","seat":"P3"}
{"type":"sat","member":"m6","seat":"P1"}
{"type":"begun","session":"--vg1imhckYw"}', 3398506111);
INSERT INTO three_armies.log VALUES ('session/--vg1imhckYw', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"--vg1imhckYw","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":2,"campaign":{"ends":360000},"march":{"night":"road","clock":"relaxed","forts":12,"goals":[4,8],"edition":2},"wishes":[{"P1":"10:00","P2":"04:00","P3":"08:00"},{"P1":"10:00","P2":"06:00","P3":"05:00"},{"P1":"10:00","P2":"05:00","P3":"07:00"},{"P1":"09:00","P2":"08:00","P3":"07:00"},{"P1":"07:00","P2":"08:00","P3":"06:00"},{"P1":"09:00","P2":"05:00","P3":"04:00"},{"P1":"10:00","P2":"06:00","P3":"07:00"},{"P1":"09:00","P2":"08:00","P3":"10:00"},{"P1":"09:00","P2":"05:00","P3":"04:00"},{"P1":"04:00","P2":"06:00","P3":"05:00"},{"P1":"08:00","P2":"10:00","P3":"07:00"},{"P1":"08:00","P2":"07:00","P3":"09:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":360000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A1","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A1","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A3","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A3","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A1","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1.vanguard.6","from":"A1","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"06:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A2","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A2","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A3","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A3","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A2","kind":"accept","n":2,"value":"09:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A2","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"1.vanguard.12","from":"A2","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"09:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A1","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1.vanguard.15","from":"A1","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A3","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A3","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"06:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A3","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"06:00"}},"reply":{"id":"1.vanguard.18","from":"A3","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"06:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A1","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A1","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A2","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A2","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"08:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A1","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"2.vanguard.6","from":"A1","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"08:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A3","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A3","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A2","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A2","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"09:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A3","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"2.vanguard.12","from":"A3","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"09:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A1","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"2.vanguard.15","from":"A1","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A2","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A2","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"08:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A2","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"2.vanguard.18","from":"A2","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"08:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A3","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A3","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A2","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A2","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"08:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A3","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"3.vanguard.6","from":"A3","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"08:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A1","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A1","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A2","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A2","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"04:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A1","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"04:00"}},"reply":{"id":"3.vanguard.12","from":"A1","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"04:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A3","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"3.vanguard.15","from":"A3","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A2","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A2","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"08:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A2","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"3.vanguard.18","from":"A2","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"08:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"sent","letter":{"id":"6.vanguard.1","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":164,"at":0,"type":"sent","letter":{"id":"6.vanguard.2","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":165,"at":0,"type":"departed","letter":"6.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":166,"at":0,"type":"departed","letter":"6.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":167,"at":0,"type":"delivered","letter":"6.vanguard.1","copy":1}
{"seq":168,"at":0,"type":"answered","by":"A3","re":"6.vanguard.1","notebook":{"promised":2,"accepted":null},"reply":{"id":"6.vanguard.3","from":"A3","to":"P2","n":2,"re":"6.vanguard.1","kind":"promise","accepted":null}}
{"seq":169,"at":0,"type":"departed","letter":"6.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":170,"at":0,"type":"delivered","letter":"6.vanguard.3","copy":1}
{"seq":171,"at":0,"type":"delivered","letter":"6.vanguard.2","copy":1}
{"seq":172,"at":0,"type":"answered","by":"A1","re":"6.vanguard.2","notebook":{"promised":2,"accepted":null},"reply":{"id":"6.vanguard.4","from":"A1","to":"P2","n":2,"re":"6.vanguard.2","kind":"promise","accepted":null}}
{"seq":173,"at":0,"type":"departed","letter":"6.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":174,"at":0,"type":"delivered","letter":"6.vanguard.4","copy":1}
{"seq":175,"at":0,"type":"sent","letter":{"id":"6.vanguard.5","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":176,"at":0,"type":"sent","letter":{"id":"6.vanguard.6","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":177,"at":0,"type":"departed","letter":"6.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":178,"at":0,"type":"departed","letter":"6.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":179,"at":0,"type":"delivered","letter":"6.vanguard.5","copy":1}
{"seq":180,"at":0,"type":"answered","by":"A3","re":"6.vanguard.5","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"6.vanguard.7","from":"A3","to":"P2","n":2,"re":"6.vanguard.5","kind":"accepted","value":"07:00"}}
{"seq":181,"at":0,"type":"departed","letter":"6.vanguard.7","copy":1,"due":0,"fate":"capture","until":null}
{"seq":182,"at":0,"type":"captured","letter":"6.vanguard.7","copy":1}
{"seq":183,"at":0,"type":"delivered","letter":"6.vanguard.6","copy":1}
{"seq":184,"at":0,"type":"answered","by":"A1","re":"6.vanguard.6","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"6.vanguard.8","from":"A1","to":"P2","n":2,"re":"6.vanguard.6","kind":"accepted","value":"07:00"}}
{"seq":185,"at":0,"type":"departed","letter":"6.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":186,"at":0,"type":"captured","letter":"6.vanguard.8","copy":1}
{"seq":187,"at":0,"type":"sent","letter":{"id":"6.vanguard.9","from":"P2","to":"A1","kind":"prepare","n":14}}
{"seq":188,"at":0,"type":"sent","letter":{"id":"6.vanguard.10","from":"P2","to":"A2","kind":"prepare","n":14}}
{"seq":189,"at":0,"type":"departed","letter":"6.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":190,"at":0,"type":"departed","letter":"6.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":191,"at":0,"type":"delivered","letter":"6.vanguard.9","copy":1}
{"seq":192,"at":0,"type":"answered","by":"A1","re":"6.vanguard.9","notebook":{"promised":14,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"6.vanguard.11","from":"A1","to":"P2","n":14,"re":"6.vanguard.9","kind":"promise","accepted":{"n":2,"value":"07:00"}}}
{"seq":193,"at":0,"type":"departed","letter":"6.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":194,"at":0,"type":"delivered","letter":"6.vanguard.11","copy":1}
{"seq":195,"at":0,"type":"delivered","letter":"6.vanguard.10","copy":1}
{"seq":196,"at":0,"type":"answered","by":"A2","re":"6.vanguard.10","notebook":{"promised":14,"accepted":null},"reply":{"id":"6.vanguard.12","from":"A2","to":"P2","n":14,"re":"6.vanguard.10","kind":"promise","accepted":null}}
{"seq":197,"at":0,"type":"departed","letter":"6.vanguard.12","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":198,"at":0,"type":"delivered","letter":"6.vanguard.12","copy":1}
{"seq":199,"at":0,"type":"sent","letter":{"id":"7.vanguard.1","from":"P2","to":"A1","kind":"prepare","n":8}}
{"seq":200,"at":0,"type":"sent","letter":{"id":"7.vanguard.2","from":"P2","to":"A2","kind":"prepare","n":8}}
{"seq":201,"at":0,"type":"sent","letter":{"id":"7.vanguard.3","from":"P2","to":"A3","kind":"prepare","n":8}}
{"seq":202,"at":0,"type":"departed","letter":"7.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":203,"at":0,"type":"departed","letter":"7.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":204,"at":0,"type":"departed","letter":"7.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":205,"at":0,"type":"delivered","letter":"7.vanguard.1","copy":1}
{"seq":206,"at":0,"type":"answered","by":"A1","re":"7.vanguard.1","notebook":{"promised":8,"accepted":null},"reply":{"id":"7.vanguard.4","from":"A1","to":"P2","n":8,"re":"7.vanguard.1","kind":"promise","accepted":null}}
{"seq":207,"at":0,"type":"departed","letter":"7.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":208,"at":0,"type":"delivered","letter":"7.vanguard.4","copy":1}
{"seq":209,"at":0,"type":"delivered","letter":"7.vanguard.2","copy":1}
{"seq":210,"at":0,"type":"answered","by":"A2","re":"7.vanguard.2","notebook":{"promised":8,"accepted":null},"reply":{"id":"7.vanguard.5","from":"A2","to":"P2","n":8,"re":"7.vanguard.2","kind":"promise","accepted":null}}
{"seq":211,"at":0,"type":"departed","letter":"7.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":212,"at":0,"type":"delivered","letter":"7.vanguard.5","copy":1}
{"seq":213,"at":0,"type":"delivered","letter":"7.vanguard.3","copy":1}
{"seq":214,"at":0,"type":"answered","by":"A3","re":"7.vanguard.3","notebook":{"promised":8,"accepted":null},"reply":{"id":"7.vanguard.6","from":"A3","to":"P2","n":8,"re":"7.vanguard.3","kind":"promise","accepted":null}}
{"seq":215,"at":0,"type":"departed","letter":"7.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":216,"at":0,"type":"delivered","letter":"7.vanguard.6","copy":1}
{"seq":217,"at":0,"type":"sent","letter":{"id":"7.vanguard.7","from":"P2","to":"A1","kind":"accept","n":8,"value":"05:00"}}
{"seq":218,"at":0,"type":"departed","letter":"7.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":219,"at":0,"type":"delivered","letter":"7.vanguard.7","copy":1}
{"seq":220,"at":0,"type":"answered","by":"A1","re":"7.vanguard.7","notebook":{"promised":8,"accepted":{"n":8,"value":"05:00"}},"reply":{"id":"7.vanguard.8","from":"A1","to":"P2","n":8,"re":"7.vanguard.7","kind":"accepted","value":"05:00"}}
{"seq":221,"at":0,"type":"departed","letter":"7.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":222,"at":0,"type":"captured","letter":"7.vanguard.8","copy":1}
{"seq":223,"at":0,"type":"sent","letter":{"id":"8.vanguard.1","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":224,"at":0,"type":"sent","letter":{"id":"8.vanguard.2","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":225,"at":0,"type":"departed","letter":"8.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":226,"at":0,"type":"departed","letter":"8.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":227,"at":0,"type":"delivered","letter":"8.vanguard.1","copy":1}
{"seq":228,"at":0,"type":"answered","by":"A1","re":"8.vanguard.1","notebook":{"promised":3,"accepted":null},"reply":{"id":"8.vanguard.3","from":"A1","to":"P3","n":3,"re":"8.vanguard.1","kind":"promise","accepted":null}}
{"seq":229,"at":0,"type":"departed","letter":"8.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":230,"at":0,"type":"delivered","letter":"8.vanguard.3","copy":1}
{"seq":231,"at":0,"type":"delivered","letter":"8.vanguard.2","copy":1}
{"seq":232,"at":0,"type":"answered","by":"A2","re":"8.vanguard.2","notebook":{"promised":3,"accepted":null},"reply":{"id":"8.vanguard.4","from":"A2","to":"P3","n":3,"re":"8.vanguard.2","kind":"promise","accepted":null}}
{"seq":233,"at":0,"type":"departed","letter":"8.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":234,"at":0,"type":"delivered","letter":"8.vanguard.4","copy":1}
{"seq":235,"at":0,"type":"sent","letter":{"id":"8.vanguard.5","from":"P3","to":"A1","kind":"accept","n":3,"value":"06:00"}}
{"seq":236,"at":0,"type":"sent","letter":{"id":"8.vanguard.6","from":"P3","to":"A2","kind":"accept","n":3,"value":"06:00"}}
{"seq":237,"at":0,"type":"departed","letter":"8.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":238,"at":0,"type":"departed","letter":"8.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":239,"at":0,"type":"delivered","letter":"8.vanguard.5","copy":1}
{"seq":240,"at":0,"type":"answered","by":"A1","re":"8.vanguard.5","notebook":{"promised":3,"accepted":{"n":3,"value":"06:00"}},"reply":{"id":"8.vanguard.7","from":"A1","to":"P3","n":3,"re":"8.vanguard.5","kind":"accepted","value":"06:00"}}
{"seq":241,"at":0,"type":"departed","letter":"8.vanguard.7","copy":1,"due":0,"fate":"capture","until":null}
{"seq":242,"at":0,"type":"captured","letter":"8.vanguard.7","copy":1}
{"seq":243,"at":0,"type":"delivered","letter":"8.vanguard.6","copy":1}
{"seq":244,"at":0,"type":"answered","by":"A2","re":"8.vanguard.6","notebook":{"promised":3,"accepted":{"n":3,"value":"06:00"}},"reply":{"id":"8.vanguard.8","from":"A2","to":"P3","n":3,"re":"8.vanguard.6","kind":"accepted","value":"06:00"}}
{"seq":245,"at":0,"type":"departed","letter":"8.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":246,"at":0,"type":"captured","letter":"8.vanguard.8","copy":1}
{"seq":247,"at":0,"type":"sent","letter":{"id":"8.vanguard.9","from":"P3","to":"A2","kind":"prepare","n":15}}
{"seq":248,"at":0,"type":"sent","letter":{"id":"8.vanguard.10","from":"P3","to":"A3","kind":"prepare","n":15}}
{"seq":249,"at":0,"type":"departed","letter":"8.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":250,"at":0,"type":"departed","letter":"8.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":251,"at":0,"type":"delivered","letter":"8.vanguard.9","copy":1}
{"seq":252,"at":0,"type":"answered","by":"A2","re":"8.vanguard.9","notebook":{"promised":15,"accepted":{"n":3,"value":"06:00"}},"reply":{"id":"8.vanguard.11","from":"A2","to":"P3","n":15,"re":"8.vanguard.9","kind":"promise","accepted":{"n":3,"value":"06:00"}}}
{"seq":253,"at":0,"type":"departed","letter":"8.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":254,"at":0,"type":"delivered","letter":"8.vanguard.11","copy":1}
{"seq":255,"at":0,"type":"delivered","letter":"8.vanguard.10","copy":1}
{"seq":256,"at":0,"type":"answered","by":"A3","re":"8.vanguard.10","notebook":{"promised":15,"accepted":null},"reply":{"id":"8.vanguard.12","from":"A3","to":"P3","n":15,"re":"8.vanguard.10","kind":"promise","accepted":null}}
{"seq":257,"at":0,"type":"departed","letter":"8.vanguard.12","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":258,"at":0,"type":"delivered","letter":"8.vanguard.12","copy":1}
{"seq":259,"at":0,"type":"sent","letter":{"id":"9.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":260,"at":0,"type":"sent","letter":{"id":"9.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":261,"at":0,"type":"departed","letter":"9.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":262,"at":0,"type":"departed","letter":"9.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":263,"at":0,"type":"delivered","letter":"9.vanguard.1","copy":1}
{"seq":264,"at":0,"type":"answered","by":"A3","re":"9.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"9.vanguard.3","from":"A3","to":"P1","n":1,"re":"9.vanguard.1","kind":"promise","accepted":null}}
{"seq":265,"at":0,"type":"departed","letter":"9.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":266,"at":0,"type":"delivered","letter":"9.vanguard.3","copy":1}
{"seq":267,"at":0,"type":"delivered","letter":"9.vanguard.2","copy":1}
{"seq":268,"at":0,"type":"answered","by":"A2","re":"9.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"9.vanguard.4","from":"A2","to":"P1","n":1,"re":"9.vanguard.2","kind":"promise","accepted":null}}
{"seq":269,"at":0,"type":"departed","letter":"9.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":270,"at":0,"type":"delivered","letter":"9.vanguard.4","copy":1}
{"seq":271,"at":0,"type":"sent","letter":{"id":"9.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"07:00"}}
{"seq":272,"at":0,"type":"sent","letter":{"id":"9.vanguard.6","from":"P1","to":"A2","kind":"accept","n":1,"value":"07:00"}}
{"seq":273,"at":0,"type":"departed","letter":"9.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":274,"at":0,"type":"departed","letter":"9.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":275,"at":0,"type":"delivered","letter":"9.vanguard.5","copy":1}
{"seq":276,"at":0,"type":"answered","by":"A3","re":"9.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"9.vanguard.7","from":"A3","to":"P1","n":1,"re":"9.vanguard.5","kind":"accepted","value":"07:00"}}
{"seq":277,"at":0,"type":"departed","letter":"9.vanguard.7","copy":1,"due":0,"fate":"capture","until":null}
{"seq":278,"at":0,"type":"captured","letter":"9.vanguard.7","copy":1}
{"seq":279,"at":0,"type":"delivered","letter":"9.vanguard.6","copy":1}
{"seq":280,"at":0,"type":"answered","by":"A2","re":"9.vanguard.6","notebook":{"promised":1,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"9.vanguard.8","from":"A2","to":"P1","n":1,"re":"9.vanguard.6","kind":"accepted","value":"07:00"}}
{"seq":281,"at":0,"type":"departed","letter":"9.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":282,"at":0,"type":"captured","letter":"9.vanguard.8","copy":1}
{"seq":283,"at":0,"type":"sent","letter":{"id":"9.vanguard.9","from":"P1","to":"A2","kind":"prepare","n":10}}
{"seq":284,"at":0,"type":"sent","letter":{"id":"9.vanguard.10","from":"P1","to":"A1","kind":"prepare","n":10}}
{"seq":285,"at":0,"type":"departed","letter":"9.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":286,"at":0,"type":"departed","letter":"9.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":287,"at":0,"type":"delivered","letter":"9.vanguard.9","copy":1}
{"seq":288,"at":0,"type":"answered","by":"A2","re":"9.vanguard.9","notebook":{"promised":10,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"9.vanguard.11","from":"A2","to":"P1","n":10,"re":"9.vanguard.9","kind":"promise","accepted":{"n":1,"value":"07:00"}}}
{"seq":289,"at":0,"type":"departed","letter":"9.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":290,"at":0,"type":"delivered","letter":"9.vanguard.11","copy":1}
{"seq":291,"at":0,"type":"delivered","letter":"9.vanguard.10","copy":1}
{"seq":292,"at":0,"type":"answered","by":"A1","re":"9.vanguard.10","notebook":{"promised":10,"accepted":null},"reply":{"id":"9.vanguard.12","from":"A1","to":"P1","n":10,"re":"9.vanguard.10","kind":"promise","accepted":null}}
{"seq":293,"at":0,"type":"departed","letter":"9.vanguard.12","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":294,"at":0,"type":"delivered","letter":"9.vanguard.12","copy":1}
{"seq":295,"at":0,"type":"sent","letter":{"id":"10.vanguard.1","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":296,"at":0,"type":"sent","letter":{"id":"10.vanguard.2","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":297,"at":0,"type":"departed","letter":"10.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":298,"at":0,"type":"departed","letter":"10.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":299,"at":0,"type":"delivered","letter":"10.vanguard.1","copy":1}
{"seq":300,"at":0,"type":"answered","by":"A1","re":"10.vanguard.1","notebook":{"promised":2,"accepted":null},"reply":{"id":"10.vanguard.3","from":"A1","to":"P2","n":2,"re":"10.vanguard.1","kind":"promise","accepted":null}}
{"seq":301,"at":0,"type":"departed","letter":"10.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":302,"at":0,"type":"delivered","letter":"10.vanguard.3","copy":1}
{"seq":303,"at":0,"type":"delivered","letter":"10.vanguard.2","copy":1}
{"seq":304,"at":0,"type":"answered","by":"A3","re":"10.vanguard.2","notebook":{"promised":2,"accepted":null},"reply":{"id":"10.vanguard.4","from":"A3","to":"P2","n":2,"re":"10.vanguard.2","kind":"promise","accepted":null}}
{"seq":305,"at":0,"type":"departed","letter":"10.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":306,"at":0,"type":"delivered","letter":"10.vanguard.4","copy":1}
{"seq":307,"at":0,"type":"sent","letter":{"id":"10.vanguard.5","from":"P2","to":"A1","kind":"accept","n":2,"value":"09:00"}}
{"seq":308,"at":0,"type":"sent","letter":{"id":"10.vanguard.6","from":"P2","to":"A3","kind":"accept","n":2,"value":"09:00"}}
{"seq":309,"at":0,"type":"sent","letter":{"id":"10.vanguard.7","from":"P2","to":"A2","kind":"accept","n":2,"value":"09:00"}}
{"seq":310,"at":0,"type":"departed","letter":"10.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":311,"at":0,"type":"departed","letter":"10.vanguard.6","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":312,"at":0,"type":"departed","letter":"10.vanguard.7","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":313,"at":0,"type":"delivered","letter":"10.vanguard.5","copy":1}
{"seq":314,"at":0,"type":"answered","by":"A1","re":"10.vanguard.5","notebook":{"promised":2,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"10.vanguard.8","from":"A1","to":"P2","n":2,"re":"10.vanguard.5","kind":"accepted","value":"09:00"}}
{"seq":315,"at":0,"type":"departed","letter":"10.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":316,"at":0,"type":"captured","letter":"10.vanguard.8","copy":1}
{"seq":317,"at":0,"type":"sent","letter":{"id":"11.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":318,"at":0,"type":"sent","letter":{"id":"11.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":319,"at":0,"type":"departed","letter":"11.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":320,"at":0,"type":"departed","letter":"11.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":321,"at":0,"type":"delivered","letter":"11.vanguard.1","copy":1}
{"seq":322,"at":0,"type":"answered","by":"A2","re":"11.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"11.vanguard.3","from":"A2","to":"P1","n":1,"re":"11.vanguard.1","kind":"promise","accepted":null}}
{"seq":323,"at":0,"type":"departed","letter":"11.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":324,"at":0,"type":"delivered","letter":"11.vanguard.3","copy":1}
{"seq":325,"at":0,"type":"delivered","letter":"11.vanguard.2","copy":1}
{"seq":326,"at":0,"type":"answered","by":"A1","re":"11.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"11.vanguard.4","from":"A1","to":"P1","n":1,"re":"11.vanguard.2","kind":"promise","accepted":null}}
{"seq":327,"at":0,"type":"departed","letter":"11.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":328,"at":0,"type":"delivered","letter":"11.vanguard.4","copy":1}
{"seq":329,"at":0,"type":"sent","letter":{"id":"11.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"09:00"}}
{"seq":330,"at":0,"type":"departed","letter":"11.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":331,"at":0,"type":"delivered","letter":"11.vanguard.5","copy":1}
{"seq":332,"at":0,"type":"answered","by":"A2","re":"11.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"09:00"}},"reply":{"id":"11.vanguard.6","from":"A2","to":"P1","n":1,"re":"11.vanguard.5","kind":"accepted","value":"09:00"}}
{"seq":333,"at":0,"type":"departed","letter":"11.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":334,"at":0,"type":"captured","letter":"11.vanguard.6","copy":1}
{"seq":335,"at":0,"type":"sent","letter":{"id":"11.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":336,"at":0,"type":"sent","letter":{"id":"11.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":337,"at":0,"type":"departed","letter":"11.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":338,"at":0,"type":"departed","letter":"11.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":339,"at":0,"type":"delivered","letter":"11.vanguard.7","copy":1}
{"seq":340,"at":0,"type":"answered","by":"A3","re":"11.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"11.vanguard.9","from":"A3","to":"P2","n":2,"re":"11.vanguard.7","kind":"promise","accepted":null}}
{"seq":341,"at":0,"type":"departed","letter":"11.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":342,"at":0,"type":"delivered","letter":"11.vanguard.9","copy":1}
{"seq":343,"at":0,"type":"delivered","letter":"11.vanguard.8","copy":1}
{"seq":344,"at":0,"type":"answered","by":"A1","re":"11.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"11.vanguard.10","from":"A1","to":"P2","n":2,"re":"11.vanguard.8","kind":"promise","accepted":null}}
{"seq":345,"at":0,"type":"departed","letter":"11.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":346,"at":0,"type":"delivered","letter":"11.vanguard.10","copy":1}
{"seq":347,"at":0,"type":"sent","letter":{"id":"11.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"06:00"}}
{"seq":348,"at":0,"type":"departed","letter":"11.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":349,"at":0,"type":"delivered","letter":"11.vanguard.11","copy":1}
{"seq":350,"at":0,"type":"answered","by":"A3","re":"11.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"06:00"}},"reply":{"id":"11.vanguard.12","from":"A3","to":"P2","n":2,"re":"11.vanguard.11","kind":"accepted","value":"06:00"}}
{"seq":351,"at":0,"type":"departed","letter":"11.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":352,"at":0,"type":"captured","letter":"11.vanguard.12","copy":1}
{"seq":353,"at":0,"type":"sent","letter":{"id":"11.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":354,"at":0,"type":"sent","letter":{"id":"11.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":355,"at":0,"type":"departed","letter":"11.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":356,"at":0,"type":"departed","letter":"11.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":357,"at":0,"type":"delivered","letter":"11.vanguard.13","copy":1}
{"seq":358,"at":0,"type":"answered","by":"A2","re":"11.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"09:00"}},"reply":{"id":"11.vanguard.15","from":"A2","to":"P3","n":3,"re":"11.vanguard.13","kind":"promise","accepted":{"n":1,"value":"09:00"}}}
{"seq":359,"at":0,"type":"departed","letter":"11.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":360,"at":0,"type":"delivered","letter":"11.vanguard.15","copy":1}
{"seq":361,"at":0,"type":"delivered","letter":"11.vanguard.14","copy":1}
{"seq":362,"at":0,"type":"answered","by":"A1","re":"11.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"11.vanguard.16","from":"A1","to":"P3","n":3,"re":"11.vanguard.14","kind":"promise","accepted":null}}
{"seq":363,"at":0,"type":"departed","letter":"11.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":364,"at":0,"type":"delivered","letter":"11.vanguard.16","copy":1}
{"seq":365,"at":0,"type":"sent","letter":{"id":"11.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"09:00"}}
{"seq":366,"at":0,"type":"departed","letter":"11.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":367,"at":0,"type":"delivered","letter":"11.vanguard.17","copy":1}
{"seq":368,"at":0,"type":"answered","by":"A1","re":"11.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"09:00"}},"reply":{"id":"11.vanguard.18","from":"A1","to":"P3","n":3,"re":"11.vanguard.17","kind":"accepted","value":"09:00"}}
{"seq":369,"at":0,"type":"departed","letter":"11.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":370,"at":0,"type":"captured","letter":"11.vanguard.18","copy":1}
{"seq":371,"at":0,"type":"sent","letter":{"id":"12.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":10}}
{"seq":372,"at":0,"type":"sent","letter":{"id":"12.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":10}}
{"seq":373,"at":0,"type":"sent","letter":{"id":"12.vanguard.3","from":"P1","to":"A1","kind":"prepare","n":10}}
{"seq":374,"at":0,"type":"departed","letter":"12.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":375,"at":0,"type":"departed","letter":"12.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":376,"at":0,"type":"departed","letter":"12.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":377,"at":0,"type":"delivered","letter":"12.vanguard.1","copy":1}
{"seq":378,"at":0,"type":"answered","by":"A2","re":"12.vanguard.1","notebook":{"promised":10,"accepted":null},"reply":{"id":"12.vanguard.4","from":"A2","to":"P1","n":10,"re":"12.vanguard.1","kind":"promise","accepted":null}}
{"seq":379,"at":0,"type":"departed","letter":"12.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":380,"at":0,"type":"delivered","letter":"12.vanguard.4","copy":1}
{"seq":381,"at":0,"type":"delivered","letter":"12.vanguard.2","copy":1}
{"seq":382,"at":0,"type":"answered","by":"A3","re":"12.vanguard.2","notebook":{"promised":10,"accepted":null},"reply":{"id":"12.vanguard.5","from":"A3","to":"P1","n":10,"re":"12.vanguard.2","kind":"promise","accepted":null}}
{"seq":383,"at":0,"type":"departed","letter":"12.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":384,"at":0,"type":"delivered","letter":"12.vanguard.5","copy":1}
{"seq":385,"at":0,"type":"delivered","letter":"12.vanguard.3","copy":1}
{"seq":386,"at":0,"type":"answered","by":"A1","re":"12.vanguard.3","notebook":{"promised":10,"accepted":null},"reply":{"id":"12.vanguard.6","from":"A1","to":"P1","n":10,"re":"12.vanguard.3","kind":"promise","accepted":null}}
{"seq":387,"at":0,"type":"departed","letter":"12.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":388,"at":0,"type":"delivered","letter":"12.vanguard.6","copy":1}
{"seq":389,"at":0,"type":"sent","letter":{"id":"12.vanguard.7","from":"P1","to":"A2","kind":"accept","n":10,"value":"05:00"}}
{"seq":390,"at":0,"type":"departed","letter":"12.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":391,"at":0,"type":"delivered","letter":"12.vanguard.7","copy":1}
{"seq":392,"at":0,"type":"answered","by":"A2","re":"12.vanguard.7","notebook":{"promised":10,"accepted":{"n":10,"value":"05:00"}},"reply":{"id":"12.vanguard.8","from":"A2","to":"P1","n":10,"re":"12.vanguard.7","kind":"accepted","value":"05:00"}}
{"seq":393,"at":0,"type":"departed","letter":"12.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":394,"at":0,"type":"captured","letter":"12.vanguard.8","copy":1}
{"seq":395,"at":0,"type":"seated","seat":"P1","player":"m6","bot":false}
{"seq":396,"at":0,"type":"seated","seat":"P2","player":"m4","bot":false}
{"seq":397,"at":0,"type":"seated","seat":"P3","player":"m5","bot":false}
{"seq":398,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":399,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}
{"seq":400,"at":0,"type":"seated","seat":"A3","player":"m3","bot":false}', 702617284);
INSERT INTO three_armies.log VALUES ('session/--vg1imhckYw', 401, 'm1:command-41', '{"seq":401,"at":100,"type":"ended"}', 2407918872);
INSERT INTO three_armies.log VALUES ('room/AGP883', 31, '', '{"type":"over"}', 215832722);
INSERT INTO three_armies.log VALUES ('room/AGP883', 32, '', '{"type":"scored","session":"--vg1imhckYw","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 461643288);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 14, '', '{"type":"over"}', 94843598);
INSERT INTO three_armies.log VALUES ('room/AGP883', 33, 'm1:command-42', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":3,"campaign":true}}
{"type":"sat","member":"m6","seat":"A1"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m5","seat":"A3"}
{"type":"sat","member":"m1","seat":"P2"}
{"type":"sat","member":"m2","seat":"P3"}
{"type":"sat","member":"m3","seat":"P1"}
{"type":"begun","session":"JPYVIfiWtAGA"}', 1926323207);
INSERT INTO three_armies.log VALUES ('session/JPYVIfiWtAGA', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"JPYVIfiWtAGA","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0.02,"delay":0,"hiding":[6000,14000],"copy":0.1,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":3,"campaign":{"ends":360000},"march":{"night":"storm","clock":"relaxed","forts":12,"goals":[5,9],"edition":2},"wishes":[{"P1":"07:00","P2":"08:00","P3":"06:00"},{"P1":"05:00","P2":"04:00","P3":"06:00"},{"P1":"09:00","P2":"05:00","P3":"07:00"},{"P1":"09:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"06:00","P3":"10:00"},{"P1":"08:00","P2":"05:00","P3":"06:00"},{"P1":"09:00","P2":"10:00","P3":"06:00"},{"P1":"09:00","P2":"06:00","P3":"05:00"},{"P1":"09:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"04:00","P3":"10:00"},{"P1":"10:00","P2":"06:00","P3":"04:00"},{"P1":"09:00","P2":"07:00","P3":"04:00"}],"raids":[],"floods":[{"seat":"A2","at":10000,"until":30000},{"seat":"A3","at":30000,"until":50000},{"seat":"A1","at":50000,"until":70000},{"seat":"A2","at":70000,"until":90000},{"seat":"A3","at":90000,"until":110000},{"seat":"A1","at":110000,"until":130000},{"seat":"A2","at":130000,"until":150000},{"seat":"A3","at":150000,"until":170000},{"seat":"A1","at":170000,"until":190000},{"seat":"A2","at":190000,"until":210000},{"seat":"A3","at":210000,"until":230000},{"seat":"A1","at":230000,"until":250000},{"seat":"A2","at":250000,"until":270000},{"seat":"A3","at":270000,"until":290000},{"seat":"A1","at":290000,"until":310000},{"seat":"A2","at":310000,"until":330000},{"seat":"A3","at":330000,"until":350000},{"seat":"A1","at":350000,"until":370000},{"seat":"A2","at":370000,"until":390000},{"seat":"A3","at":390000,"until":410000},{"seat":"A1","at":410000,"until":430000},{"seat":"A2","at":430000,"until":450000},{"seat":"A3","at":450000,"until":470000},{"seat":"A1","at":470000,"until":490000}],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":360000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A1","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A1","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A3","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A3","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"09:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A1","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"09:00"}},"reply":{"id":"1.vanguard.6","from":"A1","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"09:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A2","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A2","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A3","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A3","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A2","kind":"accept","n":2,"value":"05:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A2","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"1.vanguard.12","from":"A2","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"05:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A1","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"09:00"}},"reply":{"id":"1.vanguard.15","from":"A1","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"09:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A3","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A3","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"09:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A3","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"09:00"}},"reply":{"id":"1.vanguard.18","from":"A3","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"09:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A2","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A2","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A1","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A1","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"10:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A2","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"2.vanguard.6","from":"A2","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A3","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A3","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A1","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A1","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"09:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A3","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"2.vanguard.12","from":"A3","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"09:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A2","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"2.vanguard.15","from":"A2","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A1","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A1","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"10:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A1","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"2.vanguard.18","from":"A1","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"10:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A2","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A2","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A1","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A1","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"04:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A2","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"3.vanguard.6","from":"A2","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"04:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A3","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A3","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A1","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A1","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"06:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A3","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"06:00"}},"reply":{"id":"3.vanguard.12","from":"A3","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"06:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A2","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"3.vanguard.15","from":"A2","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"04:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A1","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A1","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"04:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A1","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"04:00"}},"reply":{"id":"3.vanguard.18","from":"A1","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"04:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"sent","letter":{"id":"5.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":164,"at":0,"type":"sent","letter":{"id":"5.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":165,"at":0,"type":"departed","letter":"5.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":166,"at":0,"type":"departed","letter":"5.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":167,"at":0,"type":"delivered","letter":"5.vanguard.1","copy":1}
{"seq":168,"at":0,"type":"answered","by":"A2","re":"5.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"5.vanguard.3","from":"A2","to":"P1","n":1,"re":"5.vanguard.1","kind":"promise","accepted":null}}
{"seq":169,"at":0,"type":"departed","letter":"5.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":170,"at":0,"type":"delivered","letter":"5.vanguard.3","copy":1}
{"seq":171,"at":0,"type":"delivered","letter":"5.vanguard.2","copy":1}
{"seq":172,"at":0,"type":"answered","by":"A3","re":"5.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"5.vanguard.4","from":"A3","to":"P1","n":1,"re":"5.vanguard.2","kind":"promise","accepted":null}}
{"seq":173,"at":0,"type":"departed","letter":"5.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":174,"at":0,"type":"delivered","letter":"5.vanguard.4","copy":1}
{"seq":175,"at":0,"type":"sent","letter":{"id":"5.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"04:00"}}
{"seq":176,"at":0,"type":"departed","letter":"5.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":177,"at":0,"type":"delivered","letter":"5.vanguard.5","copy":1}
{"seq":178,"at":0,"type":"answered","by":"A2","re":"5.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"5.vanguard.6","from":"A2","to":"P1","n":1,"re":"5.vanguard.5","kind":"accepted","value":"04:00"}}
{"seq":179,"at":0,"type":"departed","letter":"5.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":180,"at":0,"type":"captured","letter":"5.vanguard.6","copy":1}
{"seq":181,"at":0,"type":"sent","letter":{"id":"5.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":182,"at":0,"type":"sent","letter":{"id":"5.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":183,"at":0,"type":"departed","letter":"5.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":184,"at":0,"type":"departed","letter":"5.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":185,"at":0,"type":"delivered","letter":"5.vanguard.7","copy":1}
{"seq":186,"at":0,"type":"answered","by":"A1","re":"5.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"5.vanguard.9","from":"A1","to":"P2","n":2,"re":"5.vanguard.7","kind":"promise","accepted":null}}
{"seq":187,"at":0,"type":"departed","letter":"5.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":188,"at":0,"type":"delivered","letter":"5.vanguard.9","copy":1}
{"seq":189,"at":0,"type":"delivered","letter":"5.vanguard.8","copy":1}
{"seq":190,"at":0,"type":"answered","by":"A3","re":"5.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"5.vanguard.10","from":"A3","to":"P2","n":2,"re":"5.vanguard.8","kind":"promise","accepted":null}}
{"seq":191,"at":0,"type":"departed","letter":"5.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":192,"at":0,"type":"delivered","letter":"5.vanguard.10","copy":1}
{"seq":193,"at":0,"type":"sent","letter":{"id":"5.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"09:00"}}
{"seq":194,"at":0,"type":"departed","letter":"5.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":195,"at":0,"type":"delivered","letter":"5.vanguard.11","copy":1}
{"seq":196,"at":0,"type":"answered","by":"A1","re":"5.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"5.vanguard.12","from":"A1","to":"P2","n":2,"re":"5.vanguard.11","kind":"accepted","value":"09:00"}}
{"seq":197,"at":0,"type":"departed","letter":"5.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":198,"at":0,"type":"captured","letter":"5.vanguard.12","copy":1}
{"seq":199,"at":0,"type":"sent","letter":{"id":"5.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":200,"at":0,"type":"sent","letter":{"id":"5.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":201,"at":0,"type":"departed","letter":"5.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":202,"at":0,"type":"departed","letter":"5.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":203,"at":0,"type":"delivered","letter":"5.vanguard.13","copy":1}
{"seq":204,"at":0,"type":"answered","by":"A2","re":"5.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"5.vanguard.15","from":"A2","to":"P3","n":3,"re":"5.vanguard.13","kind":"promise","accepted":{"n":1,"value":"04:00"}}}
{"seq":205,"at":0,"type":"departed","letter":"5.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":206,"at":0,"type":"delivered","letter":"5.vanguard.15","copy":1}
{"seq":207,"at":0,"type":"delivered","letter":"5.vanguard.14","copy":1}
{"seq":208,"at":0,"type":"answered","by":"A3","re":"5.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"5.vanguard.16","from":"A3","to":"P3","n":3,"re":"5.vanguard.14","kind":"promise","accepted":null}}
{"seq":209,"at":0,"type":"departed","letter":"5.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":210,"at":0,"type":"delivered","letter":"5.vanguard.16","copy":1}
{"seq":211,"at":0,"type":"sent","letter":{"id":"5.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"04:00"}}
{"seq":212,"at":0,"type":"departed","letter":"5.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":213,"at":0,"type":"delivered","letter":"5.vanguard.17","copy":1}
{"seq":214,"at":0,"type":"answered","by":"A3","re":"5.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"04:00"}},"reply":{"id":"5.vanguard.18","from":"A3","to":"P3","n":3,"re":"5.vanguard.17","kind":"accepted","value":"04:00"}}
{"seq":215,"at":0,"type":"departed","letter":"5.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":216,"at":0,"type":"captured","letter":"5.vanguard.18","copy":1}
{"seq":217,"at":0,"type":"sent","letter":{"id":"8.vanguard.1","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":218,"at":0,"type":"sent","letter":{"id":"8.vanguard.2","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":219,"at":0,"type":"departed","letter":"8.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":220,"at":0,"type":"departed","letter":"8.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":221,"at":0,"type":"delivered","letter":"8.vanguard.1","copy":1}
{"seq":222,"at":0,"type":"answered","by":"A1","re":"8.vanguard.1","notebook":{"promised":3,"accepted":null},"reply":{"id":"8.vanguard.3","from":"A1","to":"P3","n":3,"re":"8.vanguard.1","kind":"promise","accepted":null}}
{"seq":223,"at":0,"type":"departed","letter":"8.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":224,"at":0,"type":"delivered","letter":"8.vanguard.3","copy":1}
{"seq":225,"at":0,"type":"delivered","letter":"8.vanguard.2","copy":1}
{"seq":226,"at":0,"type":"answered","by":"A2","re":"8.vanguard.2","notebook":{"promised":3,"accepted":null},"reply":{"id":"8.vanguard.4","from":"A2","to":"P3","n":3,"re":"8.vanguard.2","kind":"promise","accepted":null}}
{"seq":227,"at":0,"type":"departed","letter":"8.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":228,"at":0,"type":"delivered","letter":"8.vanguard.4","copy":1}
{"seq":229,"at":0,"type":"sent","letter":{"id":"8.vanguard.5","from":"P3","to":"A1","kind":"accept","n":3,"value":"10:00"}}
{"seq":230,"at":0,"type":"sent","letter":{"id":"8.vanguard.6","from":"P3","to":"A2","kind":"accept","n":3,"value":"10:00"}}
{"seq":231,"at":0,"type":"departed","letter":"8.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":232,"at":0,"type":"departed","letter":"8.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":233,"at":0,"type":"delivered","letter":"8.vanguard.5","copy":1}
{"seq":234,"at":0,"type":"answered","by":"A1","re":"8.vanguard.5","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"8.vanguard.7","from":"A1","to":"P3","n":3,"re":"8.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":235,"at":0,"type":"departed","letter":"8.vanguard.7","copy":1,"due":0,"fate":"capture","until":null}
{"seq":236,"at":0,"type":"captured","letter":"8.vanguard.7","copy":1}
{"seq":237,"at":0,"type":"delivered","letter":"8.vanguard.6","copy":1}
{"seq":238,"at":0,"type":"answered","by":"A2","re":"8.vanguard.6","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"8.vanguard.8","from":"A2","to":"P3","n":3,"re":"8.vanguard.6","kind":"accepted","value":"10:00"}}
{"seq":239,"at":0,"type":"departed","letter":"8.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":240,"at":0,"type":"captured","letter":"8.vanguard.8","copy":1}
{"seq":241,"at":0,"type":"sent","letter":{"id":"8.vanguard.9","from":"P3","to":"A2","kind":"prepare","n":15}}
{"seq":242,"at":0,"type":"sent","letter":{"id":"8.vanguard.10","from":"P3","to":"A3","kind":"prepare","n":15}}
{"seq":243,"at":0,"type":"departed","letter":"8.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":244,"at":0,"type":"departed","letter":"8.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":245,"at":0,"type":"delivered","letter":"8.vanguard.9","copy":1}
{"seq":246,"at":0,"type":"answered","by":"A2","re":"8.vanguard.9","notebook":{"promised":15,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"8.vanguard.11","from":"A2","to":"P3","n":15,"re":"8.vanguard.9","kind":"promise","accepted":{"n":3,"value":"10:00"}}}
{"seq":247,"at":0,"type":"departed","letter":"8.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":248,"at":0,"type":"delivered","letter":"8.vanguard.11","copy":1}
{"seq":249,"at":0,"type":"delivered","letter":"8.vanguard.10","copy":1}
{"seq":250,"at":0,"type":"answered","by":"A3","re":"8.vanguard.10","notebook":{"promised":15,"accepted":null},"reply":{"id":"8.vanguard.12","from":"A3","to":"P3","n":15,"re":"8.vanguard.10","kind":"promise","accepted":null}}
{"seq":251,"at":0,"type":"departed","letter":"8.vanguard.12","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":252,"at":0,"type":"delivered","letter":"8.vanguard.12","copy":1}
{"seq":253,"at":0,"type":"sent","letter":{"id":"9.vanguard.1","from":"P2","to":"A2","kind":"prepare","n":14}}
{"seq":254,"at":0,"type":"sent","letter":{"id":"9.vanguard.2","from":"P2","to":"A1","kind":"prepare","n":14}}
{"seq":255,"at":0,"type":"sent","letter":{"id":"9.vanguard.3","from":"P2","to":"A3","kind":"prepare","n":14}}
{"seq":256,"at":0,"type":"departed","letter":"9.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":257,"at":0,"type":"departed","letter":"9.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":258,"at":0,"type":"departed","letter":"9.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":259,"at":0,"type":"delivered","letter":"9.vanguard.1","copy":1}
{"seq":260,"at":0,"type":"answered","by":"A2","re":"9.vanguard.1","notebook":{"promised":14,"accepted":null},"reply":{"id":"9.vanguard.4","from":"A2","to":"P2","n":14,"re":"9.vanguard.1","kind":"promise","accepted":null}}
{"seq":261,"at":0,"type":"departed","letter":"9.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":262,"at":0,"type":"delivered","letter":"9.vanguard.4","copy":1}
{"seq":263,"at":0,"type":"delivered","letter":"9.vanguard.2","copy":1}
{"seq":264,"at":0,"type":"answered","by":"A1","re":"9.vanguard.2","notebook":{"promised":14,"accepted":null},"reply":{"id":"9.vanguard.5","from":"A1","to":"P2","n":14,"re":"9.vanguard.2","kind":"promise","accepted":null}}
{"seq":265,"at":0,"type":"departed","letter":"9.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":266,"at":0,"type":"delivered","letter":"9.vanguard.5","copy":1}
{"seq":267,"at":0,"type":"delivered","letter":"9.vanguard.3","copy":1}
{"seq":268,"at":0,"type":"answered","by":"A3","re":"9.vanguard.3","notebook":{"promised":14,"accepted":null},"reply":{"id":"9.vanguard.6","from":"A3","to":"P2","n":14,"re":"9.vanguard.3","kind":"promise","accepted":null}}
{"seq":269,"at":0,"type":"departed","letter":"9.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":270,"at":0,"type":"delivered","letter":"9.vanguard.6","copy":1}
{"seq":271,"at":0,"type":"sent","letter":{"id":"9.vanguard.7","from":"P2","to":"A2","kind":"accept","n":14,"value":"07:00"}}
{"seq":272,"at":0,"type":"departed","letter":"9.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":273,"at":0,"type":"delivered","letter":"9.vanguard.7","copy":1}
{"seq":274,"at":0,"type":"answered","by":"A2","re":"9.vanguard.7","notebook":{"promised":14,"accepted":{"n":14,"value":"07:00"}},"reply":{"id":"9.vanguard.8","from":"A2","to":"P2","n":14,"re":"9.vanguard.7","kind":"accepted","value":"07:00"}}
{"seq":275,"at":0,"type":"departed","letter":"9.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":276,"at":0,"type":"captured","letter":"9.vanguard.8","copy":1}
{"seq":277,"at":0,"type":"seated","seat":"P1","player":"m3","bot":false}
{"seq":278,"at":0,"type":"seated","seat":"P2","player":"m1","bot":false}
{"seq":279,"at":0,"type":"seated","seat":"P3","player":"m2","bot":false}
{"seq":280,"at":0,"type":"seated","seat":"A1","player":"m6","bot":false}
{"seq":281,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}
{"seq":282,"at":0,"type":"seated","seat":"A3","player":"m5","bot":false}', 345819541);
INSERT INTO three_armies.log VALUES ('session/JPYVIfiWtAGA', 283, 'm1:command-43', '{"seq":283,"at":100,"type":"ended"}', 4196758982);
INSERT INTO three_armies.log VALUES ('room/AGP883', 41, '', '{"type":"over"}', 1189336025);
INSERT INTO three_armies.log VALUES ('room/AGP883', 42, '', '{"type":"scored","session":"JPYVIfiWtAGA","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 1182858577);
INSERT INTO three_armies.log VALUES ('room/AGP883', 43, 'm1:command-44', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":4,"campaign":true}}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m1","seat":"A2"}
{"type":"sat","member":"m2","seat":"A3"}
{"type":"sat","member":"m6","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"P1"}
{"type":"begun","session":"YuY-PNpBlyR8"}', 3231525286);
INSERT INTO three_armies.log VALUES ('session/YuY-PNpBlyR8', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"YuY-PNpBlyR8","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":4,"campaign":{"ends":260000},"march":{"night":"raids","clock":"relaxed","forts":12,"goals":[6,10],"edition":2},"wishes":[{"P1":"10:00","P2":"07:00","P3":"06:00"},{"P1":"10:00","P2":"09:00","P3":"06:00"},{"P1":"08:00","P2":"07:00","P3":"09:00"},{"P1":"08:00","P2":"10:00","P3":"06:00"},{"P1":"05:00","P2":"08:00","P3":"09:00"},{"P1":"07:00","P2":"10:00","P3":"05:00"},{"P1":"06:00","P2":"10:00","P3":"08:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"07:00","P2":"04:00","P3":"05:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"09:00","P2":"08:00","P3":"05:00"},{"P1":"09:00","P2":"05:00","P3":"07:00"}],"raids":[{"seat":"P3","at":77746,"until":85746},{"seat":"P2","at":87972,"until":95972},{"seat":"P1","at":96430,"until":104430}],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":260000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A1","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A1","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A2","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A2","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"04:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A1","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"1.vanguard.6","from":"A1","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"04:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A3","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A3","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A2","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A2","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"09:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A3","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"1.vanguard.12","from":"A3","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"09:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A1","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"1.vanguard.15","from":"A1","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"04:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A2","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A2","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"04:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A2","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"04:00"}},"reply":{"id":"1.vanguard.18","from":"A2","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"04:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A1","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A1","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A3","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A3","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"08:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A1","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"2.vanguard.6","from":"A1","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"08:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A2","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A2","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A3","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A3","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A2","kind":"accept","n":2,"value":"05:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A2","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"2.vanguard.12","from":"A2","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"05:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A1","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"2.vanguard.15","from":"A1","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A3","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A3","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"08:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A3","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"2.vanguard.18","from":"A3","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"08:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A2","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A2","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A3","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A3","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"10:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A2","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"3.vanguard.6","from":"A2","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A1","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A1","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A3","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A3","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"06:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A1","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"06:00"}},"reply":{"id":"3.vanguard.12","from":"A1","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"06:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A2","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"3.vanguard.15","from":"A2","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A3","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A3","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"10:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A3","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"3.vanguard.18","from":"A3","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"10:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"sent","letter":{"id":"5.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":164,"at":0,"type":"sent","letter":{"id":"5.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":165,"at":0,"type":"departed","letter":"5.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":166,"at":0,"type":"departed","letter":"5.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":167,"at":0,"type":"delivered","letter":"5.vanguard.1","copy":1}
{"seq":168,"at":0,"type":"answered","by":"A1","re":"5.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"5.vanguard.3","from":"A1","to":"P1","n":1,"re":"5.vanguard.1","kind":"promise","accepted":null}}
{"seq":169,"at":0,"type":"departed","letter":"5.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":170,"at":0,"type":"delivered","letter":"5.vanguard.3","copy":1}
{"seq":171,"at":0,"type":"delivered","letter":"5.vanguard.2","copy":1}
{"seq":172,"at":0,"type":"answered","by":"A3","re":"5.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"5.vanguard.4","from":"A3","to":"P1","n":1,"re":"5.vanguard.2","kind":"promise","accepted":null}}
{"seq":173,"at":0,"type":"departed","letter":"5.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":174,"at":0,"type":"delivered","letter":"5.vanguard.4","copy":1}
{"seq":175,"at":0,"type":"sent","letter":{"id":"5.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"10:00"}}
{"seq":176,"at":0,"type":"sent","letter":{"id":"5.vanguard.6","from":"P1","to":"A3","kind":"accept","n":1,"value":"10:00"}}
{"seq":177,"at":0,"type":"departed","letter":"5.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":178,"at":0,"type":"departed","letter":"5.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":179,"at":0,"type":"delivered","letter":"5.vanguard.5","copy":1}
{"seq":180,"at":0,"type":"answered","by":"A1","re":"5.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"5.vanguard.7","from":"A1","to":"P1","n":1,"re":"5.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":181,"at":0,"type":"departed","letter":"5.vanguard.7","copy":1,"due":0,"fate":"capture","until":null}
{"seq":182,"at":0,"type":"captured","letter":"5.vanguard.7","copy":1}
{"seq":183,"at":0,"type":"delivered","letter":"5.vanguard.6","copy":1}
{"seq":184,"at":0,"type":"answered","by":"A3","re":"5.vanguard.6","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"5.vanguard.8","from":"A3","to":"P1","n":1,"re":"5.vanguard.6","kind":"accepted","value":"10:00"}}
{"seq":185,"at":0,"type":"departed","letter":"5.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":186,"at":0,"type":"captured","letter":"5.vanguard.8","copy":1}
{"seq":187,"at":0,"type":"sent","letter":{"id":"6.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":188,"at":0,"type":"sent","letter":{"id":"6.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":189,"at":0,"type":"departed","letter":"6.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":190,"at":0,"type":"departed","letter":"6.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":191,"at":0,"type":"delivered","letter":"6.vanguard.1","copy":1}
{"seq":192,"at":0,"type":"answered","by":"A3","re":"6.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"6.vanguard.3","from":"A3","to":"P1","n":1,"re":"6.vanguard.1","kind":"promise","accepted":null}}
{"seq":193,"at":0,"type":"departed","letter":"6.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":194,"at":0,"type":"delivered","letter":"6.vanguard.3","copy":1}
{"seq":195,"at":0,"type":"delivered","letter":"6.vanguard.2","copy":1}
{"seq":196,"at":0,"type":"answered","by":"A2","re":"6.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"6.vanguard.4","from":"A2","to":"P1","n":1,"re":"6.vanguard.2","kind":"promise","accepted":null}}
{"seq":197,"at":0,"type":"departed","letter":"6.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":198,"at":0,"type":"delivered","letter":"6.vanguard.4","copy":1}
{"seq":199,"at":0,"type":"sent","letter":{"id":"6.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"04:00"}}
{"seq":200,"at":0,"type":"departed","letter":"6.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":201,"at":0,"type":"delivered","letter":"6.vanguard.5","copy":1}
{"seq":202,"at":0,"type":"answered","by":"A3","re":"6.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"6.vanguard.6","from":"A3","to":"P1","n":1,"re":"6.vanguard.5","kind":"accepted","value":"04:00"}}
{"seq":203,"at":0,"type":"departed","letter":"6.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":204,"at":0,"type":"captured","letter":"6.vanguard.6","copy":1}
{"seq":205,"at":0,"type":"sent","letter":{"id":"6.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":206,"at":0,"type":"sent","letter":{"id":"6.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":207,"at":0,"type":"departed","letter":"6.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":208,"at":0,"type":"departed","letter":"6.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":209,"at":0,"type":"delivered","letter":"6.vanguard.7","copy":1}
{"seq":210,"at":0,"type":"answered","by":"A1","re":"6.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"6.vanguard.9","from":"A1","to":"P2","n":2,"re":"6.vanguard.7","kind":"promise","accepted":null}}
{"seq":211,"at":0,"type":"departed","letter":"6.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":212,"at":0,"type":"delivered","letter":"6.vanguard.9","copy":1}
{"seq":213,"at":0,"type":"delivered","letter":"6.vanguard.8","copy":1}
{"seq":214,"at":0,"type":"answered","by":"A2","re":"6.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"6.vanguard.10","from":"A2","to":"P2","n":2,"re":"6.vanguard.8","kind":"promise","accepted":null}}
{"seq":215,"at":0,"type":"departed","letter":"6.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":216,"at":0,"type":"delivered","letter":"6.vanguard.10","copy":1}
{"seq":217,"at":0,"type":"sent","letter":{"id":"6.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"06:00"}}
{"seq":218,"at":0,"type":"departed","letter":"6.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":219,"at":0,"type":"delivered","letter":"6.vanguard.11","copy":1}
{"seq":220,"at":0,"type":"answered","by":"A1","re":"6.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"06:00"}},"reply":{"id":"6.vanguard.12","from":"A1","to":"P2","n":2,"re":"6.vanguard.11","kind":"accepted","value":"06:00"}}
{"seq":221,"at":0,"type":"departed","letter":"6.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":222,"at":0,"type":"captured","letter":"6.vanguard.12","copy":1}
{"seq":223,"at":0,"type":"sent","letter":{"id":"6.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":224,"at":0,"type":"sent","letter":{"id":"6.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":225,"at":0,"type":"departed","letter":"6.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":226,"at":0,"type":"departed","letter":"6.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":227,"at":0,"type":"delivered","letter":"6.vanguard.13","copy":1}
{"seq":228,"at":0,"type":"answered","by":"A3","re":"6.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"6.vanguard.15","from":"A3","to":"P3","n":3,"re":"6.vanguard.13","kind":"promise","accepted":{"n":1,"value":"04:00"}}}
{"seq":229,"at":0,"type":"departed","letter":"6.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":230,"at":0,"type":"delivered","letter":"6.vanguard.15","copy":1}
{"seq":231,"at":0,"type":"delivered","letter":"6.vanguard.14","copy":1}
{"seq":232,"at":0,"type":"answered","by":"A2","re":"6.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"6.vanguard.16","from":"A2","to":"P3","n":3,"re":"6.vanguard.14","kind":"promise","accepted":null}}
{"seq":233,"at":0,"type":"departed","letter":"6.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":234,"at":0,"type":"delivered","letter":"6.vanguard.16","copy":1}
{"seq":235,"at":0,"type":"sent","letter":{"id":"6.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"04:00"}}
{"seq":236,"at":0,"type":"departed","letter":"6.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":237,"at":0,"type":"delivered","letter":"6.vanguard.17","copy":1}
{"seq":238,"at":0,"type":"answered","by":"A2","re":"6.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"04:00"}},"reply":{"id":"6.vanguard.18","from":"A2","to":"P3","n":3,"re":"6.vanguard.17","kind":"accepted","value":"04:00"}}
{"seq":239,"at":0,"type":"departed","letter":"6.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":240,"at":0,"type":"captured","letter":"6.vanguard.18","copy":1}
{"seq":241,"at":0,"type":"sent","letter":{"id":"8.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":242,"at":0,"type":"sent","letter":{"id":"8.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":243,"at":0,"type":"departed","letter":"8.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":244,"at":0,"type":"departed","letter":"8.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":245,"at":0,"type":"delivered","letter":"8.vanguard.1","copy":1}
{"seq":246,"at":0,"type":"answered","by":"A2","re":"8.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"8.vanguard.3","from":"A2","to":"P1","n":1,"re":"8.vanguard.1","kind":"promise","accepted":null}}
{"seq":247,"at":0,"type":"departed","letter":"8.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":248,"at":0,"type":"delivered","letter":"8.vanguard.3","copy":1}
{"seq":249,"at":0,"type":"delivered","letter":"8.vanguard.2","copy":1}
{"seq":250,"at":0,"type":"answered","by":"A3","re":"8.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"8.vanguard.4","from":"A3","to":"P1","n":1,"re":"8.vanguard.2","kind":"promise","accepted":null}}
{"seq":251,"at":0,"type":"departed","letter":"8.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":252,"at":0,"type":"delivered","letter":"8.vanguard.4","copy":1}
{"seq":253,"at":0,"type":"sent","letter":{"id":"8.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"04:00"}}
{"seq":254,"at":0,"type":"departed","letter":"8.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":255,"at":0,"type":"delivered","letter":"8.vanguard.5","copy":1}
{"seq":256,"at":0,"type":"answered","by":"A2","re":"8.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"8.vanguard.6","from":"A2","to":"P1","n":1,"re":"8.vanguard.5","kind":"accepted","value":"04:00"}}
{"seq":257,"at":0,"type":"departed","letter":"8.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":258,"at":0,"type":"captured","letter":"8.vanguard.6","copy":1}
{"seq":259,"at":0,"type":"sent","letter":{"id":"8.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":260,"at":0,"type":"sent","letter":{"id":"8.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":261,"at":0,"type":"departed","letter":"8.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":262,"at":0,"type":"departed","letter":"8.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":263,"at":0,"type":"delivered","letter":"8.vanguard.7","copy":1}
{"seq":264,"at":0,"type":"answered","by":"A1","re":"8.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"8.vanguard.9","from":"A1","to":"P2","n":2,"re":"8.vanguard.7","kind":"promise","accepted":null}}
{"seq":265,"at":0,"type":"departed","letter":"8.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":266,"at":0,"type":"delivered","letter":"8.vanguard.9","copy":1}
{"seq":267,"at":0,"type":"delivered","letter":"8.vanguard.8","copy":1}
{"seq":268,"at":0,"type":"answered","by":"A3","re":"8.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"8.vanguard.10","from":"A3","to":"P2","n":2,"re":"8.vanguard.8","kind":"promise","accepted":null}}
{"seq":269,"at":0,"type":"departed","letter":"8.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":270,"at":0,"type":"delivered","letter":"8.vanguard.10","copy":1}
{"seq":271,"at":0,"type":"sent","letter":{"id":"8.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"09:00"}}
{"seq":272,"at":0,"type":"departed","letter":"8.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":273,"at":0,"type":"delivered","letter":"8.vanguard.11","copy":1}
{"seq":274,"at":0,"type":"answered","by":"A1","re":"8.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"8.vanguard.12","from":"A1","to":"P2","n":2,"re":"8.vanguard.11","kind":"accepted","value":"09:00"}}
{"seq":275,"at":0,"type":"departed","letter":"8.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":276,"at":0,"type":"captured","letter":"8.vanguard.12","copy":1}
{"seq":277,"at":0,"type":"sent","letter":{"id":"8.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":278,"at":0,"type":"sent","letter":{"id":"8.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":279,"at":0,"type":"departed","letter":"8.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":280,"at":0,"type":"departed","letter":"8.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":281,"at":0,"type":"delivered","letter":"8.vanguard.13","copy":1}
{"seq":282,"at":0,"type":"answered","by":"A2","re":"8.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"8.vanguard.15","from":"A2","to":"P3","n":3,"re":"8.vanguard.13","kind":"promise","accepted":{"n":1,"value":"04:00"}}}
{"seq":283,"at":0,"type":"departed","letter":"8.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":284,"at":0,"type":"delivered","letter":"8.vanguard.15","copy":1}
{"seq":285,"at":0,"type":"delivered","letter":"8.vanguard.14","copy":1}
{"seq":286,"at":0,"type":"answered","by":"A3","re":"8.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"8.vanguard.16","from":"A3","to":"P3","n":3,"re":"8.vanguard.14","kind":"promise","accepted":null}}
{"seq":287,"at":0,"type":"departed","letter":"8.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":288,"at":0,"type":"delivered","letter":"8.vanguard.16","copy":1}
{"seq":289,"at":0,"type":"sent","letter":{"id":"8.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"04:00"}}
{"seq":290,"at":0,"type":"departed","letter":"8.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":291,"at":0,"type":"delivered","letter":"8.vanguard.17","copy":1}
{"seq":292,"at":0,"type":"answered","by":"A3","re":"8.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"04:00"}},"reply":{"id":"8.vanguard.18","from":"A3","to":"P3","n":3,"re":"8.vanguard.17","kind":"accepted","value":"04:00"}}
{"seq":293,"at":0,"type":"departed","letter":"8.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":294,"at":0,"type":"captured","letter":"8.vanguard.18","copy":1}
{"seq":295,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":296,"at":0,"type":"seated","seat":"P2","player":"m6","bot":false}
{"seq":297,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":298,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":299,"at":0,"type":"seated","seat":"A2","player":"m1","bot":false}
{"seq":300,"at":0,"type":"seated","seat":"A3","player":"m2","bot":false}', 794810831);
INSERT INTO three_armies.log VALUES ('session/YuY-PNpBlyR8', 301, 'm1:command-45', '{"seq":301,"at":100,"type":"ended"}', 1471672062);
INSERT INTO three_armies.log VALUES ('room/AGP883', 51, '', '{"type":"over"}', 2432783233);
INSERT INTO three_armies.log VALUES ('room/AGP883', 52, '', '{"type":"scored","session":"YuY-PNpBlyR8","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 2021814066);
INSERT INTO three_armies.log VALUES ('room/AGP883', 53, 'm1:command-46', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":5,"campaign":true}}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"A2"}
{"type":"sat","member":"m4","seat":"A3"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m1","seat":"P3"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"begun","session":"5Eo14ULIeOV7"}', 1109003941);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"5Eo14ULIeOV7","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":5,"campaign":{"ends":300000},"march":{"night":"turncoat","clock":"relaxed","forts":12,"goals":[4,8],"edition":2},"wishes":[{"P1":"04:00","P2":"08:00","P3":"05:00"},{"P1":"09:00","P2":"08:00","P3":"10:00"},{"P1":"09:00","P2":"04:00","P3":"06:00"},{"P1":"08:00","P2":"05:00","P3":"10:00"},{"P1":"05:00","P2":"04:00","P3":"06:00"},{"P1":"09:00","P2":"10:00","P3":"05:00"},{"P1":"06:00","P2":"04:00","P3":"07:00"},{"P1":"07:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"09:00","P3":"10:00"},{"P1":"05:00","P2":"09:00","P3":"06:00"},{"P1":"08:00","P2":"04:00","P3":"07:00"},{"P1":"09:00","P2":"05:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":{"seat":"P2","at":500},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A2","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A2","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A1","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A1","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"10:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A2","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"1.vanguard.6","from":"A2","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A3","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A3","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A1","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A1","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"06:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A3","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"06:00"}},"reply":{"id":"1.vanguard.12","from":"A3","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"06:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A2","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"1.vanguard.15","from":"A2","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A1","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A1","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"10:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A1","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"1.vanguard.18","from":"A1","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"10:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A3","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A3","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A2","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A2","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"07:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A3","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"2.vanguard.6","from":"A3","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"07:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A1","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A1","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A2","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A2","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"05:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A1","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"2.vanguard.12","from":"A1","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"05:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A3","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"2.vanguard.15","from":"A3","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"07:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A2","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A2","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"07:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A2","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"2.vanguard.18","from":"A2","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"07:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A3","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A3","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A2","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A2","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"07:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A3","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"3.vanguard.6","from":"A3","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"07:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A1","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A1","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A2","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A2","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"10:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A1","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"10:00"}},"reply":{"id":"3.vanguard.12","from":"A1","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"10:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A3","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"3.vanguard.15","from":"A3","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"07:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A2","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A2","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"07:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A2","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"3.vanguard.18","from":"A2","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"07:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"sent","letter":{"id":"6.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":164,"at":0,"type":"sent","letter":{"id":"6.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":165,"at":0,"type":"departed","letter":"6.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":166,"at":0,"type":"departed","letter":"6.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":167,"at":0,"type":"delivered","letter":"6.vanguard.1","copy":1}
{"seq":168,"at":0,"type":"answered","by":"A3","re":"6.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"6.vanguard.3","from":"A3","to":"P1","n":1,"re":"6.vanguard.1","kind":"promise","accepted":null}}
{"seq":169,"at":0,"type":"departed","letter":"6.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":170,"at":0,"type":"delivered","letter":"6.vanguard.3","copy":1}
{"seq":171,"at":0,"type":"delivered","letter":"6.vanguard.2","copy":1}
{"seq":172,"at":0,"type":"answered","by":"A1","re":"6.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"6.vanguard.4","from":"A1","to":"P1","n":1,"re":"6.vanguard.2","kind":"promise","accepted":null}}
{"seq":173,"at":0,"type":"departed","letter":"6.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":174,"at":0,"type":"delivered","letter":"6.vanguard.4","copy":1}
{"seq":175,"at":0,"type":"sent","letter":{"id":"6.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":176,"at":0,"type":"departed","letter":"6.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":177,"at":0,"type":"delivered","letter":"6.vanguard.5","copy":1}
{"seq":178,"at":0,"type":"answered","by":"A3","re":"6.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"6.vanguard.6","from":"A3","to":"P1","n":1,"re":"6.vanguard.5","kind":"accepted","value":"06:00"}}
{"seq":179,"at":0,"type":"departed","letter":"6.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":180,"at":0,"type":"captured","letter":"6.vanguard.6","copy":1}
{"seq":181,"at":0,"type":"sent","letter":{"id":"6.vanguard.7","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":182,"at":0,"type":"sent","letter":{"id":"6.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":183,"at":0,"type":"departed","letter":"6.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":184,"at":0,"type":"departed","letter":"6.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":185,"at":0,"type":"delivered","letter":"6.vanguard.7","copy":1}
{"seq":186,"at":0,"type":"answered","by":"A2","re":"6.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"6.vanguard.9","from":"A2","to":"P2","n":2,"re":"6.vanguard.7","kind":"promise","accepted":null}}
{"seq":187,"at":0,"type":"departed","letter":"6.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":188,"at":0,"type":"delivered","letter":"6.vanguard.9","copy":1}
{"seq":189,"at":0,"type":"delivered","letter":"6.vanguard.8","copy":1}
{"seq":190,"at":0,"type":"answered","by":"A1","re":"6.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"6.vanguard.10","from":"A1","to":"P2","n":2,"re":"6.vanguard.8","kind":"promise","accepted":null}}
{"seq":191,"at":0,"type":"departed","letter":"6.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":192,"at":0,"type":"delivered","letter":"6.vanguard.10","copy":1}
{"seq":193,"at":0,"type":"sent","letter":{"id":"6.vanguard.11","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":194,"at":0,"type":"departed","letter":"6.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":195,"at":0,"type":"delivered","letter":"6.vanguard.11","copy":1}
{"seq":196,"at":0,"type":"answered","by":"A2","re":"6.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"6.vanguard.12","from":"A2","to":"P2","n":2,"re":"6.vanguard.11","kind":"accepted","value":"07:00"}}
{"seq":197,"at":0,"type":"departed","letter":"6.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":198,"at":0,"type":"captured","letter":"6.vanguard.12","copy":1}
{"seq":199,"at":0,"type":"sent","letter":{"id":"6.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":200,"at":0,"type":"sent","letter":{"id":"6.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":201,"at":0,"type":"departed","letter":"6.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":202,"at":0,"type":"departed","letter":"6.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":203,"at":0,"type":"delivered","letter":"6.vanguard.13","copy":1}
{"seq":204,"at":0,"type":"answered","by":"A3","re":"6.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"6.vanguard.15","from":"A3","to":"P3","n":3,"re":"6.vanguard.13","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":205,"at":0,"type":"departed","letter":"6.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":206,"at":0,"type":"delivered","letter":"6.vanguard.15","copy":1}
{"seq":207,"at":0,"type":"delivered","letter":"6.vanguard.14","copy":1}
{"seq":208,"at":0,"type":"answered","by":"A1","re":"6.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"6.vanguard.16","from":"A1","to":"P3","n":3,"re":"6.vanguard.14","kind":"promise","accepted":null}}
{"seq":209,"at":0,"type":"departed","letter":"6.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":210,"at":0,"type":"delivered","letter":"6.vanguard.16","copy":1}
{"seq":211,"at":0,"type":"sent","letter":{"id":"6.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"06:00"}}
{"seq":212,"at":0,"type":"departed","letter":"6.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":213,"at":0,"type":"delivered","letter":"6.vanguard.17","copy":1}
{"seq":214,"at":0,"type":"answered","by":"A1","re":"6.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"06:00"}},"reply":{"id":"6.vanguard.18","from":"A1","to":"P3","n":3,"re":"6.vanguard.17","kind":"accepted","value":"06:00"}}
{"seq":215,"at":0,"type":"departed","letter":"6.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":216,"at":0,"type":"captured","letter":"6.vanguard.18","copy":1}
{"seq":217,"at":0,"type":"sent","letter":{"id":"7.vanguard.1","from":"P3","to":"A1","kind":"prepare","n":12}}
{"seq":218,"at":0,"type":"sent","letter":{"id":"7.vanguard.2","from":"P3","to":"A3","kind":"prepare","n":12}}
{"seq":219,"at":0,"type":"sent","letter":{"id":"7.vanguard.3","from":"P3","to":"A2","kind":"prepare","n":12}}
{"seq":220,"at":0,"type":"departed","letter":"7.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":221,"at":0,"type":"departed","letter":"7.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":222,"at":0,"type":"departed","letter":"7.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":223,"at":0,"type":"delivered","letter":"7.vanguard.1","copy":1}
{"seq":224,"at":0,"type":"answered","by":"A1","re":"7.vanguard.1","notebook":{"promised":12,"accepted":null},"reply":{"id":"7.vanguard.4","from":"A1","to":"P3","n":12,"re":"7.vanguard.1","kind":"promise","accepted":null}}
{"seq":225,"at":0,"type":"departed","letter":"7.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":226,"at":0,"type":"delivered","letter":"7.vanguard.4","copy":1}
{"seq":227,"at":0,"type":"delivered","letter":"7.vanguard.2","copy":1}
{"seq":228,"at":0,"type":"answered","by":"A3","re":"7.vanguard.2","notebook":{"promised":12,"accepted":null},"reply":{"id":"7.vanguard.5","from":"A3","to":"P3","n":12,"re":"7.vanguard.2","kind":"promise","accepted":null}}
{"seq":229,"at":0,"type":"departed","letter":"7.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":230,"at":0,"type":"delivered","letter":"7.vanguard.5","copy":1}
{"seq":231,"at":0,"type":"delivered","letter":"7.vanguard.3","copy":1}
{"seq":232,"at":0,"type":"answered","by":"A2","re":"7.vanguard.3","notebook":{"promised":12,"accepted":null},"reply":{"id":"7.vanguard.6","from":"A2","to":"P3","n":12,"re":"7.vanguard.3","kind":"promise","accepted":null}}
{"seq":233,"at":0,"type":"departed","letter":"7.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":234,"at":0,"type":"delivered","letter":"7.vanguard.6","copy":1}
{"seq":235,"at":0,"type":"sent","letter":{"id":"7.vanguard.7","from":"P3","to":"A1","kind":"accept","n":12,"value":"10:00"}}
{"seq":236,"at":0,"type":"departed","letter":"7.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":237,"at":0,"type":"delivered","letter":"7.vanguard.7","copy":1}
{"seq":238,"at":0,"type":"answered","by":"A1","re":"7.vanguard.7","notebook":{"promised":12,"accepted":{"n":12,"value":"10:00"}},"reply":{"id":"7.vanguard.8","from":"A1","to":"P3","n":12,"re":"7.vanguard.7","kind":"accepted","value":"10:00"}}
{"seq":239,"at":0,"type":"departed","letter":"7.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":240,"at":0,"type":"captured","letter":"7.vanguard.8","copy":1}
{"seq":241,"at":0,"type":"sent","letter":{"id":"10.vanguard.1","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":242,"at":0,"type":"sent","letter":{"id":"10.vanguard.2","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":243,"at":0,"type":"departed","letter":"10.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":244,"at":0,"type":"departed","letter":"10.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":245,"at":0,"type":"delivered","letter":"10.vanguard.1","copy":1}
{"seq":246,"at":0,"type":"answered","by":"A1","re":"10.vanguard.1","notebook":{"promised":2,"accepted":null},"reply":{"id":"10.vanguard.3","from":"A1","to":"P2","n":2,"re":"10.vanguard.1","kind":"promise","accepted":null}}
{"seq":247,"at":0,"type":"departed","letter":"10.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":248,"at":0,"type":"delivered","letter":"10.vanguard.3","copy":1}
{"seq":249,"at":0,"type":"delivered","letter":"10.vanguard.2","copy":1}
{"seq":250,"at":0,"type":"answered","by":"A2","re":"10.vanguard.2","notebook":{"promised":2,"accepted":null},"reply":{"id":"10.vanguard.4","from":"A2","to":"P2","n":2,"re":"10.vanguard.2","kind":"promise","accepted":null}}
{"seq":251,"at":0,"type":"departed","letter":"10.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":252,"at":0,"type":"delivered","letter":"10.vanguard.4","copy":1}
{"seq":253,"at":0,"type":"sent","letter":{"id":"10.vanguard.5","from":"P2","to":"A1","kind":"accept","n":2,"value":"10:00"}}
{"seq":254,"at":0,"type":"sent","letter":{"id":"10.vanguard.6","from":"P2","to":"A2","kind":"accept","n":2,"value":"10:00"}}
{"seq":255,"at":0,"type":"departed","letter":"10.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":256,"at":0,"type":"departed","letter":"10.vanguard.6","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":257,"at":0,"type":"delivered","letter":"10.vanguard.5","copy":1}
{"seq":258,"at":0,"type":"answered","by":"A1","re":"10.vanguard.5","notebook":{"promised":2,"accepted":{"n":2,"value":"10:00"}},"reply":{"id":"10.vanguard.7","from":"A1","to":"P2","n":2,"re":"10.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":259,"at":0,"type":"departed","letter":"10.vanguard.7","copy":1,"due":0,"fate":"capture","until":null}
{"seq":260,"at":0,"type":"captured","letter":"10.vanguard.7","copy":1}
{"seq":261,"at":0,"type":"delivered","letter":"10.vanguard.6","copy":1}
{"seq":262,"at":0,"type":"answered","by":"A2","re":"10.vanguard.6","notebook":{"promised":2,"accepted":{"n":2,"value":"10:00"}},"reply":{"id":"10.vanguard.8","from":"A2","to":"P2","n":2,"re":"10.vanguard.6","kind":"accepted","value":"10:00"}}
{"seq":263,"at":0,"type":"departed","letter":"10.vanguard.8","copy":1,"due":0,"fate":"capture","until":null}
{"seq":264,"at":0,"type":"captured","letter":"10.vanguard.8","copy":1}
{"seq":265,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":266,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":267,"at":0,"type":"seated","seat":"P3","player":"m1","bot":false}
{"seq":268,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":269,"at":0,"type":"seated","seat":"A2","player":"m6","bot":false}
{"seq":270,"at":0,"type":"seated","seat":"A3","player":"m4","bot":false}', 51013719);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 271, '', '{"seq":271,"at":500,"type":"turned","seat":"P2"}', 3257168112);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 272, 'm2:command-48', '{"seq":272,"at":800,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19,"envelope":"t6cs23zk4fqb"}}
{"seq":273,"at":800,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19,"envelope":"rys676qbscg0"}}
{"seq":274,"at":800,"type":"sent","letter":{"id":"4.yg8zx3khbwfj","from":"P1","to":"A1","kind":"prepare","n":19,"envelope":"t6cs23zk4fqb"}}
{"seq":275,"at":800,"type":"sent","letter":{"id":"4.57s005rb3efs","from":"P1","to":"A2","kind":"prepare","n":19,"envelope":"rys676qbscg0"}}
{"seq":276,"at":800,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":2745,"fate":"arrive","until":null}
{"seq":277,"at":800,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":2789,"fate":"arrive","until":null}
{"seq":278,"at":800,"type":"departed","letter":"4.yg8zx3khbwfj","copy":1,"due":2745,"fate":"arrive","until":null}
{"seq":279,"at":800,"type":"departed","letter":"4.57s005rb3efs","copy":1,"due":2789,"fate":"arrive","until":null}', 3195138286);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 280, '', '{"seq":280,"at":2745,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}
{"seq":281,"at":2745,"type":"delivered","letter":"4.yg8zx3khbwfj","copy":1}', 1563186530);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 282, '', '{"seq":282,"at":2789,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}
{"seq":283,"at":2789,"type":"delivered","letter":"4.57s005rb3efs","copy":1}', 1086590662);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 284, 'm5:command-49', '{"seq":284,"at":2900,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"10:00"},"envelope":"eh7jr4ax1w5f"}}
{"seq":285,"at":2900,"type":"answered","by":"A1","re":"4.yg8zx3khbwfj","notebook":{"promised":19,"accepted":null},"reply":{"id":"4.rky4ewwakcak","from":"A1","to":"P1","n":19,"re":"4.yg8zx3khbwfj","kind":"promise","accepted":null,"envelope":"eh7jr4ax1w5f"}}
{"seq":286,"at":2900,"type":"galloped","by":"A1","fort":1}
{"seq":287,"at":2900,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":3400,"fate":"arrive","until":null}
{"seq":288,"at":2900,"type":"departed","letter":"4.rky4ewwakcak","copy":1,"due":3400,"fate":"arrive","until":null}', 1896676239);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 289, 'm6:command-50', '{"seq":289,"at":3000,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":290,"at":3000,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":7261,"fate":"arrive","until":null}', 1635118705);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 291, 'm6:command-51', '{"seq":291,"at":3100,"type":"answered","by":"A2","re":"4.57s005rb3efs","notebook":{"promised":19,"accepted":null},"reply":{"id":"4.ekt3kpsmzqd9","from":"A2","to":"P1","n":19,"re":"4.57s005rb3efs","kind":"promise","accepted":null}}
{"seq":292,"at":3100,"type":"departed","letter":"4.ekt3kpsmzqd9","copy":1,"due":7053,"fate":"arrive","until":null}', 3661053209);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 293, '', '{"seq":293,"at":3400,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}
{"seq":294,"at":3400,"type":"delivered","letter":"4.rky4ewwakcak","copy":1}', 1903437499);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 295, '', '{"seq":295,"at":7053,"type":"delivered","letter":"4.ekt3kpsmzqd9","copy":1}', 3934624911);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 296, '', '{"seq":296,"at":7261,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 1228141494);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 297, 'm5:command-54', '{"seq":297,"at":77900,"type":"suspected","by":"A1","seat":"P2","votes":1,"needed":3}', 2449380434);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 298, 'm6:command-55', '{"seq":298,"at":78000,"type":"suspected","by":"A2","seat":"P2","votes":2,"needed":3}', 470548823);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 299, 'm4:command-56', '{"seq":299,"at":78100,"type":"suspected","by":"A3","seat":"P2","votes":3,"needed":3}
{"seq":300,"at":78100,"type":"accused","by":"A3","seat":"P2"}', 2196454813);
INSERT INTO three_armies.log VALUES ('session/5Eo14ULIeOV7', 301, 'm1:command-57', '{"seq":301,"at":78200,"type":"ended"}', 1454198014);
INSERT INTO three_armies.log VALUES ('room/AGP883', 61, '', '{"type":"over"}', 844617000);
INSERT INTO three_armies.log VALUES ('room/AGP883', 62, '', '{"type":"scored","session":"5Eo14ULIeOV7","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":78200,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 407608303);
INSERT INTO three_armies.log VALUES ('key/links', 0, '', '{"key":"7lWGjbfoGpC473Y-pTw2N8CNqVNfCWiWHEHyR_yGMc4"}', 1818416532);
INSERT INTO three_armies.log VALUES ('room/VBWD68', 0, '', '{"type":"opened","code":"VBWD68","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["05:00","09:00","04:00"],"level":"guided","pace":[3000,7000],"dawn":60000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"vVl2UgwZi1zy2JysMmpKjHks7EC78IBESWDa-myuDtI"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"3U_MddEfAa9Z"}', 2698128385);
INSERT INTO three_armies.log VALUES ('session/3U_MddEfAa9Z', 0, '', '{"format":"three-armies.record/1","id":"3U_MddEfAa9Z","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"05:00","P2":"09:00","P3":"04:00"},"level":"guided","pace":[3000,7000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","parent":{"session":"TWl__I8FUgh2.1","seq":7}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A2","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A2","to":"P1","kind":"promise","n":1,"accepted":null,"re":"1.vanguard.1"}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":9,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":10,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":11,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":12,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":13,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}
{"seq":14,"at":0,"type":"paused"}', 1858352494);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 0, '', '{"type":"opened","code":"NQDB56","link":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 296782495);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 2, '', '{"type":"visited"}', 2182577575);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 3, 'instructor:command-58', '{"type":"section-added","section":"C"}', 1942476268);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 4, 'instructor:command-59', '{"type":"moved-to-section","records":["r8"],"released":[],"section":"C"}', 2245634102);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 5, 'instructor:command-60', '{"type":"section-renamed","section":"C","to":"夜班"}', 494300017);
INSERT INTO three_armies.log VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 0, '', '{"id":"a1abfd410973b0111c215baa879b9edc","type":"image/png","bytes":67,"data":"iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg=="}', 2572927539);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 6, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"assistant","sections":null,"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false}}', 2235477753);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 7, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"co-instructor","sections":null,"link":"bNphUZdhp4T5VTS7c_C3A47L18A7kUqqdRmsUCPmIp4","revoked":false}}', 134897324);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 8, '', '{"type":"colleague-set","colleague":{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":false}}', 2465563852);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 9, '', '{"type":"colleague-set","colleague":{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":false}}', 1570530072);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 10, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"marker","sections":["B"],"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false}}', 2145557693);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 11, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"co-instructor","sections":null,"link":"jetECYVfgzM_z7qU5pV-DV731rlSTy89zGOMuLVpmJ4","revoked":false}}', 2485514115);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 12, '', '{"type":"colleague-set","colleague":{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":true}}', 2782197886);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 13, '', '{"type":"colleague-set","colleague":{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":true}}', 1990636872);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 14, 'instructor:command-61', '{"type":"planned","steps":[{"kind":"arrive","minutes":4,"id":"0"},{"kind":"play","minutes":10,"lesson":null,"id":"2"},{"kind":"discuss","minutes":7,"id":"4"},{"kind":"play","minutes":9,"lesson":"all-at-once","id":"5"},{"kind":"discuss","minutes":8,"id":"7"},{"kind":"end","minutes":4,"id":"8"}],"step":0}
{"type":"settled","settings":{"room":{"protocol":"raft","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"step":0,"slide":0}', 799521725);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 17, 'instructor:command-62', '{"type":"sitting-labelled","section":"A"}', 1701350182);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 18, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 1196415310);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 19, 'instructor:command-63', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603763800}', 124630873);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 21, 'instructor:command-64', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603763900}', 1795560326);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 22, 's1:command-65', '{"type":"warmed-up","student":"s1","moves":["tA","vAB1","oA","tC","vCA1","oC"]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up two-leaders","done":true}', 4130318234);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 24, 'instructor:command-66', '{"type":"activity-closed","activity":"warm-up two-leaders","who":["s1"]}
{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603764100}', 4035059239);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 26, 's1:command-67', '{"type":"posed","quiz":"ticket-1-s1","concept":"voting","seed":"a1a0dc09996d4d0e1337"}', 3063578192);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 97, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 839039724);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 27, 's1:command-68', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"current-term-refused","source":{"kind":"question","topic":"voting","seed":"a1a0dc09996d4d0e1337","option":"reply-stale"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":8}', 743600212);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 30, 'instructor:command-69', '{"type":"activity-closed","activity":"ticket","who":["s1"]}
{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"next":{"meeting":1,"section":"B"}}', 55739562);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 32, '', '{"type":"arrived","student":"s2","token":"b_nYAdWwtV493HikRKnJzAR4JK_KJ_XOa56GJrrocJI"}', 2129035985);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 33, 'instructor:command-70', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603764800}', 1360052491);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 35, 'instructor:command-71', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603764900}', 2684391684);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 36, 's2:command-72', '{"type":"warmed-up","student":"s2","moves":["tA","vAB1","oA","tC","vCA1","oC"]}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"warm-up two-leaders","done":true}', 1493886163);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 38, 'instructor:command-73', '{"type":"activity-closed","activity":"warm-up two-leaders","who":["s2"]}
{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603765100}', 1327529560);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 40, 's2:command-74', '{"type":"posed","quiz":"ticket-2-s2","concept":"voting","seed":"69a6871ff2cb40adc3af"}', 4237505471);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 41, 's2:command-75', '{"type":"observed","scope":{"meeting":2},"who":"s2","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"69a6871ff2cb40adc3af","option":"reply-granted"},"ticket":true}]}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":8}', 3342853338);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 44, '', '{"type":"visited"}', 1515450118);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 45, '', '{"type":"arrived","student":"s3","token":"MQxRFr8bBSoL8eEbEn4EzLdkbIhSAsXq-xZNDAUwh6Y"}
{"type":"went-home","students":["s3"]}', 97614074);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 47, '', '{"type":"arrived","student":"s3","token":"MQxRFr8bBSoL8eEbEn4EzLdkbIhSAsXq-xZNDAUwh6Y"}', 1402029506);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 48, 'instructor:command-76', '{"type":"activity-closed","activity":"ticket","who":["s2","s3"]}
{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603766000}', 4024699844);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 50, 'instructor:command-77', '{"type":"assigned","assignment":1,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":null,"until":null,"required":true}', 314113090);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 51, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766500}', 698094857);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 52, 'instructor:command-78', '{"type":"assigned","assignment":2,"task":{"kind":"own","count":1,"sealed":true},"questions":[{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}}],"uniform":true,"title":null,"until":null,"required":true}', 1779555030);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 53, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766700}', 3927451652);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 54, 'instructor:command-79', '{"type":"assigned","assignment":3,"task":{"kind":"course","items":["one-general"],"concepts":[]},"uniform":true,"title":null,"until":null,"required":true}', 3790083520);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 55, '', '{"type":"worksheet-begun","assignment":3,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766900}', 4224840156);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 56, 'instructor:command-80', '{"type":"assignment-set","assignment":1,"open":true,"until":1767643200000}', 1327961964);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 57, 'instructor:command-81', '{"type":"section-deadline-set","assignment":1,"section":"B","until":1769904000000}', 1245029716);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 58, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"two-leaders"}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 1689609450);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 61, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"raft-workshop"}', 3130565858);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 62, '', '{"type":"posed","quiz":"homework-1-p1","concept":"voting","seed":"a1f11eb9e09303912edb"}', 915417939);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 63, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"a1f11eb9e09303912edb","option":"reply-granted"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":true}', 215925010);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 66, '', '{"type":"posed","quiz":"homework-2-p1","own":0}', 4043095923);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 67, '', '{"type":"observed","scope":{"assignment":2},"who":"p1","evidence":[{"concept":null,"right":false,"helped":false,"source":{"kind":"own","index":0,"option":"a"}}]}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":true}', 2261155034);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 70, 'instructor:command-82', '{"type":"key-corrected","question":0,"key":"a","keep":true,"assignment":2,"author":{"by":"owner","at":1767603767900}}', 2885777419);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 71, '', '{"type":"attempted","assignment":3,"person":"p1","token":"n8B14NykA8HXy4nmYGHY9xiu34SKB0pXmuETZuqKE-Q","room":"256AYS","role":"A2","at":1767603768000,"lesson":"one-general"}', 853254065);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 98, 'instructor:command-85', '{"type":"counting-begun"}
{"type":"roomed","room":"6YTS4C"}
{"type":"placed","student":"s1","place":{"room":"6YTS4C","seat":"P1","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"6YTS4C","seat":"P2","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"6YTS4C","seat":"P3","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"6YTS4C","seat":"A1","role":"player"}}
{"type":"placed","student":"s7","place":{"room":"6YTS4C","seat":"A2","role":"player"}}
{"type":"placed","student":"s8","place":{"room":"6YTS4C","seat":"A3","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ","at":1767603770600}', 3917933523);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 22, 'm2:command-637', '{"type":"readied","member":"m2","on":true}', 951584684);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 72, '', '{"type":"enrolled","room":"256AYS","members":{"m2":"p1"}}', 364196023);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 23, 'm3:command-638', '{"type":"readied","member":"m3","on":true}', 3441402992);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 24, 'm4:command-639', '{"type":"readied","member":"m4","on":true}', 255524601);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 73, '', '{"type":"played","room":"256AYS","session":"-809IdFacn8N","at":1767603768000,"lesson":"one-general","scope":{"assignment":3}}', 446251686);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 74, '', '{"type":"homework-restarted","assignment":3,"people":["p1"]}', 2059098035);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 75, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Lab 1","weight":1,"missingIsZero":false,"outOf":40}}', 191245737);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 76, '', '{"type":"upload-set","upload":{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40}}', 590426217);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 77, '', '{"type":"upload-set","upload":{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40,"gone":true}}', 3185208551);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 78, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Lab 1","weight":1,"missingIsZero":false,"outOf":40}}', 3294635402);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 79, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"实验 1","weight":3,"missingIsZero":true,"outOf":40}}', 893936680);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 80, '', '{"type":"visited"}', 2907201213);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 81, '', '{"type":"visited"}', 848485667);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 82, '', '{"type":"visited"}', 1233936320);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 83, 'instructor:command-83', '{"type":"meeting-ended","meeting":2,"marks":{"s2":{"participation":100,"understanding":0,"ungraded":true}},"unmarked":["s3"],"steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"empty-handed"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"next":{"meeting":2,"section":"A"}}', 2623325765);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 84, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 2591261014);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 85, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 728075563);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 86, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 3978950715);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 87, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 1042016745);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 88, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 1126235444);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 89, 'instructor:command-84', '{"type":"went-home","students":["s4","s5","s6","s7","s8"]}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"step":0,"slide":0}', 2972072436);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 92, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 2612220056);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 93, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 2662098034);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 94, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 138138062);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 95, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 3540569185);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 96, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 491107596);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 25, 'm1:after-qwcAQopJeiHX', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":2,"campaign":true}}
{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"SKK5wYkbxRWu"}', 3254155504);
INSERT INTO three_armies.log VALUES ('session/SKK5wYkbxRWu', 0, '', '{"format":"three-armies.record/1","id":"SKK5wYkbxRWu","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"exam","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[{"match":{"from":"P2","to":"A2","kind":"accept","nth":1},"do":"capture"},{"match":{"from":"P2","to":"A3","kind":"accept","nth":1},"do":"capture"}]},"mission":2,"campaign":{"ends":300000,"backOff":{"starts":[null,0,30000],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 3789134639);
INSERT INTO three_armies.log VALUES ('session/SKK5wYkbxRWu', 7, 'm1:command-640', '{"seq":7,"at":300,"type":"paused"}', 3171686895);
INSERT INTO three_armies.log VALUES ('room/AGP883', 63, 'm1:command-641', '{"type":"readied","member":"m1","on":true}', 3333027022);
INSERT INTO three_armies.log VALUES ('room/AGP883', 64, 'm2:command-642', '{"type":"readied","member":"m2","on":true}', 3862035273);
INSERT INTO three_armies.log VALUES ('room/AGP883', 65, 'm3:command-643', '{"type":"readied","member":"m3","on":true}', 1700138120);
INSERT INTO three_armies.log VALUES ('room/AGP883', 66, 'm4:command-644', '{"type":"readied","member":"m4","on":true}', 633525960);
INSERT INTO three_armies.log VALUES ('room/AGP883', 67, 'm5:command-645', '{"type":"readied","member":"m5","on":true}', 2795839753);
INSERT INTO three_armies.log VALUES ('room/AGP883', 68, 'm6:command-646', '{"type":"readied","member":"m6","on":true}', 2059341188);
INSERT INTO three_armies.log VALUES ('room/AGP883', 69, 'm1:after-5Eo14ULIeOV7', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":6,"campaign":true}}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"sat","member":"m1","seat":"A3"}
{"type":"sat","member":"m5","seat":"P2"}
{"type":"sat","member":"m6","seat":"P3"}
{"type":"sat","member":"m4","seat":"P1"}
{"type":"begun","session":"uzlJTSoIiTXe"}', 1461121058);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"uzlJTSoIiTXe","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":6,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"09:00","P3":"04:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"},{"P1":"08:00","P2":"04:00","P3":"10:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A2","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A2","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A1","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A1","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"08:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A2","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.vanguard.6","from":"A2","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"08:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A3","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A3","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A1","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A1","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"08:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A3","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"08:00"}},"reply":{"id":"1.vanguard.12","from":"A3","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"08:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A2","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.vanguard.15","from":"A2","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A1","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A1","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"08:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A1","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"1.vanguard.18","from":"A1","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"08:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A1","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A1","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A2","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A2","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"07:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A1","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"2.vanguard.6","from":"A1","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"07:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A3","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A3","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A2","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A2","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A3","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"2.vanguard.12","from":"A3","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"07:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A1","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"2.vanguard.15","from":"A1","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"07:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A2","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A2","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"07:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A2","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"2.vanguard.18","from":"A2","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"07:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A3","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A3","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A2","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A2","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"10:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A3","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"3.vanguard.6","from":"A3","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A1","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A1","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A2","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A2","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"10:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A1","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"10:00"}},"reply":{"id":"3.vanguard.12","from":"A1","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"10:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A3","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"3.vanguard.15","from":"A3","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A2","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A2","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"10:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A2","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"3.vanguard.18","from":"A2","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"10:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":164,"at":0,"type":"seated","seat":"P2","player":"m5","bot":false}
{"seq":165,"at":0,"type":"seated","seat":"P3","player":"m6","bot":false}
{"seq":166,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":167,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m1","bot":false}', 1047703711);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 71, '', '{"type":"arrived","student":"s4","token":"_NyBFL3uLkfYczy1xXxAPSncBEuety3Dx_VuWjnDhSQ"}', 2668006240);
INSERT INTO three_armies.log VALUES ('room/6YTS4C', 0, '', '{"type":"opened","code":"6YTS4C","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"NQDB56"}
{"type":"joined","member":"m1","token":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs"}', 10493836);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 107, '', '{"type":"enrolled","room":"6YTS4C","members":{"m2":"s1","m3":"s4","m4":"s5","m5":"s6","m6":"s7","m7":"s8"}}
{"type":"mission-set","room":"6YTS4C","number":1,"after":null,"campaign":true,"road":"JQCRX","clock":"relaxed"}', 3737996979);
INSERT INTO three_armies.log VALUES ('room/6YTS4C', 2, '', '{"type":"joined","member":"m2","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}
{"type":"joined","member":"m3","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}
{"type":"joined","member":"m4","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}
{"type":"joined","member":"m5","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}
{"type":"joined","member":"m6","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}
{"type":"joined","member":"m7","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"A2"}
{"type":"sat","member":"m7","seat":"A3"}', 2546370935);
INSERT INTO three_armies.log VALUES ('room/6YTS4C', 14, 'm1:W0iVXmfooydH-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"JQCRX","mission":1,"campaign":true}}
{"type":"begun","session":"kICyZ2qon5Y1"}', 105732828);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"kICyZ2qon5Y1","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"JQCRX","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"09:00","P2":"10:00","P3":"06:00"},{"P1":"05:00","P2":"08:00","P3":"07:00"},{"P1":"07:00","P2":"08:00","P3":"09:00"},{"P1":"05:00","P2":"10:00","P3":"04:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A2","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A2","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A3","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A3","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"05:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A2","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"1.vanguard.6","from":"A2","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"05:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A1","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A1","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A3","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A3","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"05:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A1","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"1.vanguard.12","from":"A1","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"05:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A2","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"1.vanguard.15","from":"A2","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"05:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A3","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A3","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"05:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A3","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"05:00"}},"reply":{"id":"1.vanguard.18","from":"A3","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"05:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A1","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A1","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A2","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A2","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"04:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A1","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"2.vanguard.6","from":"A1","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"04:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A3","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A3","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A2","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A2","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"04:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A3","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"04:00"}},"reply":{"id":"2.vanguard.12","from":"A3","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"04:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A1","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"04:00"}},"reply":{"id":"2.vanguard.15","from":"A1","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"04:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A2","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A2","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"04:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A2","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"04:00"}},"reply":{"id":"2.vanguard.18","from":"A2","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"04:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A1","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A1","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A2","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A2","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"05:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A1","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"3.vanguard.6","from":"A1","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"05:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A3","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A3","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A2","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A2","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"05:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A3","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"3.vanguard.12","from":"A3","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"05:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A1","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"3.vanguard.15","from":"A1","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"05:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A2","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A2","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"05:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A2","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"05:00"}},"reply":{"id":"3.vanguard.18","from":"A2","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"05:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":164,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":165,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":166,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":167,"at":0,"type":"seated","seat":"A2","player":"m6","bot":false}
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 2808170513);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 109, '', '{"type":"played","room":"6YTS4C","session":"kICyZ2qon5Y1","at":1767603770600,"scope":{"meeting":3}}', 1917934306);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 169, 'm3:command-86', '{"seq":169,"at":800,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":800,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":800,"type":"sent","letter":{"id":"wpe36qwsym3k","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":800,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":800,"type":"sent","letter":{"id":"bc1f70mwb8n6","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":800,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1914,"fate":"arrive","until":null}
{"seq":175,"at":800,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1846,"fate":"arrive","until":null}
{"seq":176,"at":800,"type":"departed","letter":"wpe36qwsym3k","copy":1,"due":1918,"fate":"arrive","until":null}
{"seq":177,"at":800,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":2022,"fate":"arrive","until":null}
{"seq":178,"at":800,"type":"departed","letter":"bc1f70mwb8n6","copy":1,"due":2688,"fate":"arrive","until":null}', 317632889);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 179, '', '{"seq":179,"at":1846,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 3434253749);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 180, '', '{"seq":180,"at":1914,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 2326104514);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 181, '', '{"seq":181,"at":1918,"type":"delivered","letter":"wpe36qwsym3k","copy":1}', 1729996505);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 182, '', '{"seq":182,"at":2022,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 2526488052);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 183, '', '{"seq":183,"at":2688,"type":"delivered","letter":"bc1f70mwb8n6","copy":1}', 3867563833);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 184, 'm2:command-88', '{"seq":184,"at":3000,"type":"sent","letter":{"id":"1.13heg9bcggx8","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":3000,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":3000,"type":"departed","letter":"1.13heg9bcggx8","copy":1,"due":4228,"fate":"arrive","until":null}
{"seq":187,"at":3000,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4989,"fate":"arrive","until":null}', 4075223040);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 188, '', '{"seq":188,"at":4228,"type":"delivered","letter":"1.13heg9bcggx8","copy":1}', 3550605015);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 189, '', '{"seq":189,"at":4989,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 2259118314);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 190, 'm5:command-89', '{"seq":190,"at":5100,"type":"answered","by":"A1","re":"1.13heg9bcggx8","notebook":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"1.n39wnjb3m5x6","from":"A1","to":"P1","n":19,"re":"1.13heg9bcggx8","kind":"promise","accepted":{"n":2,"value":"05:00"}}}
{"seq":191,"at":5100,"type":"departed","letter":"1.n39wnjb3m5x6","copy":1,"due":8959,"fate":"arrive","until":null}', 2009175279);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 192, 'm6:command-90', '{"seq":192,"at":5200,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"05:00"}}}
{"seq":193,"at":5200,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9461,"fate":"arrive","until":null}', 3338558395);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 194, '', '{"seq":194,"at":8959,"type":"delivered","letter":"1.n39wnjb3m5x6","copy":1}', 1673816365);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 195, '', '{"seq":195,"at":9461,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 2914902931);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 196, 'm2:command-91', '{"seq":196,"at":9800,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"accept","n":19,"value":"05:00"}}
{"seq":197,"at":9800,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"05:00"}}
{"seq":198,"at":9800,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":10939,"fate":"arrive","until":null}
{"seq":199,"at":9800,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10919,"fate":"arrive","until":null}', 1451844948);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 200, '', '{"seq":200,"at":10919,"type":"delivered","letter":"1.vyevg48cqg54","copy":1}', 174117186);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 201, '', '{"seq":201,"at":10939,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 2233519040);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 202, 'm5:command-92', '{"seq":202,"at":11900,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"accepted","value":"05:00"}}
{"seq":203,"at":11900,"type":"galloped","by":"A1","fort":1}
{"seq":204,"at":11900,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":12400,"fate":"arrive","until":null}', 1872229179);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 205, '', '{"seq":205,"at":12400,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 3818935598);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 45, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":20}}', 3002393046);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 25, '', '{"type":"visited"}', 3490031624);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 206, 'm6:command-93', '{"seq":206,"at":12500,"type":"answered","by":"A2","re":"1.vyevg48cqg54","notebook":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"05:00"}}
{"seq":207,"at":12500,"type":"galloped","by":"A2","fort":1}
{"seq":208,"at":12500,"type":"departed","letter":"1.xmzcqszsvrmc","copy":1,"due":13000,"fate":"arrive","until":null}', 2446575074);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 209, '', '{"seq":209,"at":13000,"type":"delivered","letter":"1.xmzcqszsvrmc","copy":1}', 1610901575);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 210, 'm2:command-94', '{"seq":210,"at":13100,"type":"claimed","by":"P1","n":19,"value":"05:00","evidence":["1.rvnxxrdgpyj7","1.xmzcqszsvrmc"],"fort":1}
{"seq":211,"at":13100,"type":"sent","letter":{"id":"1.ynk97ng083vg","from":"P1","to":"P2","kind":"announce","value":"05:00"}}
{"seq":212,"at":13100,"type":"sent","letter":{"id":"1.b7skq2wb123r","from":"P1","to":"P3","kind":"announce","value":"05:00"}}
{"seq":213,"at":13100,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"announce","value":"05:00"}}
{"seq":214,"at":13100,"type":"sent","letter":{"id":"1.2znr6d7x40j9","from":"P1","to":"A2","kind":"announce","value":"05:00"}}
{"seq":215,"at":13100,"type":"sent","letter":{"id":"1.c9k6fex0ym5x","from":"P1","to":"A3","kind":"announce","value":"05:00"}}
{"seq":216,"at":13100,"type":"ordered","army":1,"by":"P1","value":"05:00","fort":1}
{"seq":217,"at":13100,"type":"departed","letter":"1.ynk97ng083vg","copy":1,"due":14100,"fate":"arrive","until":null}
{"seq":218,"at":13100,"type":"departed","letter":"1.b7skq2wb123r","copy":1,"due":14100,"fate":"arrive","until":null}
{"seq":219,"at":13100,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":14100,"fate":"arrive","until":null}
{"seq":220,"at":13100,"type":"departed","letter":"1.2znr6d7x40j9","copy":1,"due":14100,"fate":"arrive","until":null}
{"seq":221,"at":13100,"type":"departed","letter":"1.c9k6fex0ym5x","copy":1,"due":14100,"fate":"arrive","until":null}', 1083207019);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 222, '', '{"seq":222,"at":14100,"type":"delivered","letter":"1.2znr6d7x40j9","copy":1}
{"seq":223,"at":14100,"type":"delivered","letter":"1.5jcmwswhcbyf","copy":1}
{"seq":224,"at":14100,"type":"delivered","letter":"1.b7skq2wb123r","copy":1}
{"seq":225,"at":14100,"type":"delivered","letter":"1.c9k6fex0ym5x","copy":1}
{"seq":226,"at":14100,"type":"delivered","letter":"1.ynk97ng083vg","copy":1}
{"seq":227,"at":14100,"type":"ordered","fort":1,"army":2,"by":"A2","value":"05:00","standing":true}
{"seq":228,"at":14100,"type":"ordered","fort":1,"army":3,"by":"P3","value":"05:00","standing":true}', 4140333801);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 110, 'instructor:command-95', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ","at":1767603785800}', 2915901835);
INSERT INTO three_armies.log VALUES ('room/6YTS4C', 16, '', '{"type":"over"}', 1782859165);
INSERT INTO three_armies.log VALUES ('session/kICyZ2qon5Y1', 229, '', '{"seq":229,"at":15200,"type":"ended"}', 1641056311);
INSERT INTO three_armies.log VALUES ('room/6YTS4C', 17, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 171680226);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 111, '', '{"type":"observed","scope":{"meeting":3},"who":"s1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"kICyZ2qon5Y1.1","seq":73,"seat":"P1","decision":"move 5","command":{"type":"accept","to":["A1"],"n":19,"value":"05:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":19,"kind":"promise","accepted":{"n":2,"value":"05:00"}},{"from":"A2","n":19,"kind":"promise","accepted":{"n":1,"value":"05:00"}}]}},"ungraded":true},{"concept":"chosen","right":true,"helped":false,"source":{"kind":"move","session":"kICyZ2qon5Y1.1","seq":85,"seat":"P1","decision":"move 7","command":{"type":"claim","n":19,"value":"05:00","evidence":["1.rvnxxrdgpyj7","1.xmzcqszsvrmc"]},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":19,"kind":"promise","accepted":{"n":2,"value":"05:00"}},{"from":"A2","n":19,"kind":"promise","accepted":{"n":1,"value":"05:00"}},{"from":"A1","n":19,"kind":"accepted","value":"05:00"},{"from":"A2","n":19,"kind":"accepted","value":"05:00"}]}},"ungraded":true}]}
{"type":"observed","scope":{"meeting":3},"who":"s6","evidence":[{"concept":"reporting","right":true,"helped":false,"source":{"kind":"move","session":"kICyZ2qon5Y1.1","seq":67,"seat":"A1","decision":"answer 1.13heg9bcggx8","command":{"type":"answer","re":"1.13heg9bcggx8","entry":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"1.n39wnjb3m5x6","from":"A1","to":"P1","n":19,"re":"1.13heg9bcggx8","kind":"promise","accepted":{"n":2,"value":"05:00"}}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":2,"accepted":{"n":2,"value":"05:00"}},"letters":[]},"letter":{"id":"1.13heg9bcggx8","from":"P1","to":"A1","kind":"prepare","n":19}},"ungraded":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"kICyZ2qon5Y1.1","seq":79,"seat":"A1","decision":"answer 1.v700bnyfbj8w","command":{"type":"answer","re":"1.v700bnyfbj8w","entry":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"accepted","value":"05:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"letters":[]},"letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"accept","n":19,"value":"05:00"}},"ungraded":true}]}
{"type":"observed","scope":{"meeting":3},"who":"s7","evidence":[{"concept":"reporting","right":true,"helped":false,"source":{"kind":"move","session":"kICyZ2qon5Y1.1","seq":69,"seat":"A2","decision":"answer 1.t9tr877jb51x","command":{"type":"answer","re":"1.t9tr877jb51x","entry":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"05:00"}}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":{"n":1,"value":"05:00"}},"letters":[]},"letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}},"ungraded":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"kICyZ2qon5Y1.1","seq":82,"seat":"A2","decision":"answer 1.vyevg48cqg54","command":{"type":"answer","re":"1.vyevg48cqg54","entry":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"05:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"letters":[]},"letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"05:00"}},"ungraded":true}]}
{"type":"participated","scope":{"meeting":3},"who":["s1"],"activity":"game kICyZ2qon5Y1","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s4"],"activity":"game kICyZ2qon5Y1","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s6"],"activity":"game kICyZ2qon5Y1","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s7"],"activity":"game kICyZ2qon5Y1","done":true}
{"type":"marked","session":"kICyZ2qon5Y1"}', 1589952214);
INSERT INTO three_armies.log VALUES ('room/6YTS4C', 18, '', '{"type":"scored","session":"kICyZ2qon5Y1","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":15200,"progress":{"taken":1,"of":4,"road":"JQCRX","edition":2}}}', 3960876411);
INSERT INTO three_armies.log VALUES ('room/5BTCX4', 0, '', '{"type":"opened","code":"5BTCX4","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"NQDB56"}
{"type":"joined","member":"m1","token":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs"}', 189002681);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 72, '', '{"type":"arrived","student":"s5","token":"toHptUPh_QAGmC8OYHkwyMUKj59pOS39lUBOpQWzmcw"}', 1041909833);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 0, '', '{"type":"opened","code":"YSSYTR","link":"7JG9s5zP-GZzBUTHc2A81G-FZaAortwTMqTXbZsCLL8","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 3872637183);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 3, 'instructor:command-96', '{"type":"class-named","name":"分布式系统"}', 1455593310);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 4, '', '{"type":"visited"}', 3680017255);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 5, 'instructor:command-98', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 1803428000);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 6, 'instructor:command-99', '{"type":"meeting-prepared","id":"puzzle","topic":"puzzle","protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"no-report"},{"kind":"end","minutes":null}]}', 231971793);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 26, '', '{"type":"visited"}', 2870684395);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 7, 'instructor:command-100', '{"type":"meeting-prepared","id":"raft","topic":"raft","protocol":"raft","steps":[{"kind":"arrive","minutes":null},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}]}', 682899892);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 8, 'instructor:command-101', '{"type":"meeting-prepared","id":"march","topic":"march","protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"firstNight":4},{"kind":"end","minutes":null}]}', 2260485469);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 9, 'instructor:command-102', '{"type":"meeting-prepared","id":"spare","topic":"spare","protocol":"two-phase-commit","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}', 2158102835);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 10, 'instructor:command-103', '{"type":"meeting-removed","meeting":"spare"}', 161427028);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 11, 'instructor:command-104', '{"type":"meeting-moved","meeting":"march","before":"raft"}', 3815177272);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 12, 'instructor:command-105', '{"type":"meeting-moved","meeting":"puzzle","before":null}', 3057839438);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 13, 'instructor:command-106', '{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"no-report"},{"kind":"end","minutes":null}],"step":0,"slide":0}
{"type":"topic-set","meeting":1,"topic":"puzzle"}
{"type":"meeting-prepared","id":"puzzle","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"end","minutes":null,"id":"1"}]}', 3397297827);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 16, 'instructor:command-107', '{"type":"topic-set","meeting":1,"topic":"Quorums"}', 2717435589);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 17, 'instructor:command-108', '{"type":"meeting-prepared","id":"puzzle","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"vote","minutes":2,"question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"warm-up","minutes":3,"puzzle":"no-report"},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"play","minutes":null,"lesson":"first-scene"},{"kind":"end","minutes":null}]}', 1137138494);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 18, '', '{"type":"arrived","student":"s1","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}', 4283183384);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 19, '', '{"type":"arrived","student":"s2","token":"StdodEaKOKBt3b-DBQLStSAuD8tDZUEHeGajIVHsp04"}', 3342957293);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 20, 'instructor:command-109', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"GTVGWXXNCFNVHVPKNTQZ","at":1767603794800}', 485514236);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 22, 's1:command-110', '{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up no-report","done":true}', 2227240624);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 23, 'instructor:command-111', '{"type":"solution-shown","student":null,"attempt":{"moves":["s10","d11","d12","s20","d21","d22"],"at":1,"model":true}}', 2661366169);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 24, 'instructor:command-112', '{"type":"activity-counted","meeting":1,"activity":"warm-up no-report","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up no-report","done":false,"misses":{"s2":{"seconds":1,"offline":0}}}', 1898706154);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 26, 'instructor:command-113', '{"type":"activity-closed","activity":"warm-up no-report","who":["s1","s2"]}
{"type":"activity-counted","meeting":1,"activity":"warm-up no-report","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up no-report","done":false,"misses":{"s2":{"seconds":1,"offline":0}}}
{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true},"s2":{"participation":0,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"firstNight":4},{"kind":"end","minutes":null}],"prepared":"march"}', 4290592729);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 30, '', '{"type":"arrived","student":"s1","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}', 3513926289);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 31, 'instructor:command-114', '{"type":"counting-begun"}
{"type":"roomed","room":"TKXHYT"}
{"type":"placed","student":"s1","place":{"room":"TKXHYT","seat":"P1","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NDJBHVCHKKWDRMHSSWQR","preview":true,"at":1767603795700}', 194993310);
INSERT INTO three_armies.log VALUES ('room/TKXHYT', 0, '', '{"type":"opened","code":"TKXHYT","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"YSSYTR"}
{"type":"joined","member":"m1","token":"7JG9s5zP-GZzBUTHc2A81G-FZaAortwTMqTXbZsCLL8"}', 3539756541);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 35, '', '{"type":"enrolled","room":"TKXHYT","members":{"m2":"s1"}}
{"type":"mission-set","room":"TKXHYT","number":4,"after":null,"campaign":true,"road":"BDMBX","opening":"1 4"}', 3741905377);
INSERT INTO three_armies.log VALUES ('room/TKXHYT', 2, '', '{"type":"joined","member":"m2","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}
{"type":"sat","member":"m2","seat":"P1"}', 3731434850);
INSERT INTO three_armies.log VALUES ('room/TKXHYT', 4, '', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"road":"BDMBX","mission":4,"campaign":true}}', 3152978014);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 37, 'instructor:command-115', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NDJBHVCHKKWDRMHSSWQR","at":1767603795800}', 2270443421);
INSERT INTO three_armies.log VALUES ('room/TKXHYT', 5, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 1353088978);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 38, 'instructor:command-116', '{"type":"draft-saved","homework":{"title":"Raft","until":1769904000000,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]}},"id":1}', 563419504);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 39, 'instructor:command-117', '{"type":"draft-saved","homework":{"title":"Raft","until":1769904000000,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]}},"id":2}', 81264616);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 40, 'instructor:command-118', '{"type":"draft-saved","homework":{"title":null,"until":null,"lesson":"first-scene","own":true},"id":3}', 2322627829);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 41, 'instructor:command-119', '{"type":"draft-saved","homework":{"title":"Practice","until":null,"leftOut":true,"lesson":"first-scene","own":true},"replaces":3,"id":4}', 292276388);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 42, 'instructor:command-120', '{"type":"draft-dropped","draft":2}', 1821764443);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 43, 'instructor:command-121', '{"type":"draft-dropped","draft":1}
{"type":"assigned","assignment":1,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":"Raft","until":1769904000000,"required":true}', 1034800839);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 46, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":25}}', 3066447266);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 47, 'instructor:command-122', '{"type":"dates-set","dates":[{"meeting":1,"section":null,"at":1767614400000},{"meeting":2,"section":null,"at":1768219200000},{"meeting":"raft","section":null,"at":1768824000000},{"meeting":"puzzle","section":null,"at":1769428800000}]}', 1071683822);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 48, 'instructor:command-123', '{"type":"dates-set","dates":[{"meeting":"raft","section":"Lab","at":1768996800000},{"meeting":2,"section":null,"at":null}]}', 1100827810);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 49, 'instructor:command-124', '{"type":"assignment-moved","assignment":1,"meeting":1}', 308743198);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 50, 'instructor:command-125', '{"type":"draft-saved","homework":{"title":null,"until":1769904000000,"meeting":"puzzle","task":{"kind":"puzzles","puzzles":["no-report"]}},"id":5}', 3388248796);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 51, 'instructor:command-126', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report"]},"uniform":true,"title":null,"until":1769904000000,"meeting":"raft","required":true}', 3271858434);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 52, 'instructor:command-127', '{"type":"sitting-corrected","sitting":1,"section":"Lab"}', 3705514651);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 53, '', '{"type":"visited"}', 3444628040);
INSERT INTO three_armies.log VALUES ('class/YSSYTR', 54, 'instructor:command-128', '{"type":"meeting-ended","meeting":2,"marks":{},"unmarked":["s1"],"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"firstNight":4},{"kind":"end","minutes":null}],"next":{"meeting":2,"section":null}}', 1204244726);
INSERT INTO three_armies.log VALUES ('room/TKXHYT', 6, '', '{"type":"left","member":"m2"}
{"type":"rekeyed","member":"m1","token":""}', 2911103124);
INSERT INTO three_armies.log VALUES ('class/GFGKMT', 0, '', '{"type":"opened","code":"GFGKMT","link":"bIvcGchTiHtYY1umu-JMY7qJyDWaJu14D3mHgd5k7dU","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 1453699566);
INSERT INTO three_armies.log VALUES ('class/GFGKMT', 3, 'instructor:command-129', '{"type":"class-named","name":"分布式系统"}
{"type":"start-set","at":1767603794800}
{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}
{"type":"meeting-prepared","id":"added-0-0","topic":"Quorums","protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"warm-up","minutes":null,"puzzle":"no-report","id":"1"},{"kind":"end","minutes":null,"id":"2"}]}
{"type":"meeting-prepared","id":"added-0-1","topic":"march","protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"missions","minutes":null,"firstNight":4,"id":"1"},{"kind":"end","minutes":null,"id":"2"}]}
{"type":"meeting-prepared","id":"added-0-2","topic":"raft","protocol":"raft","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"ticket","minutes":null,"id":"1"},{"kind":"end","minutes":null,"id":"2"}]}
{"type":"meeting-prepared","id":"added-0-3","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true,"id":"1"},{"kind":"vote","minutes":2,"question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true},"id":"2"},{"kind":"warm-up","minutes":3,"puzzle":"no-report","id":"3"},{"kind":"missions","minutes":null,"clock":"relaxed","id":"4"},{"kind":"play","minutes":null,"lesson":"first-scene","id":"5"},{"kind":"end","minutes":null,"id":"6"}]}
{"type":"dates-set","dates":[{"section":null,"at":1767614400000,"meeting":"added-0-0"},{"section":null,"at":1767603795700,"meeting":"added-0-1"},{"section":null,"at":1768824000000,"meeting":"added-0-2"},{"section":"Lab","at":1768996800000,"meeting":"added-0-2"},{"section":null,"at":1769428800000,"meeting":"added-0-3"}]}
{"type":"draft-saved","homework":{"title":"Raft","until":1769904000000,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"meeting":"added-0-0"},"id":1}
{"type":"draft-saved","homework":{"title":null,"until":1769904000000,"task":{"kind":"puzzles","puzzles":["no-report"]},"meeting":"added-0-2"},"id":2}
{"type":"draft-saved","homework":{"title":"Practice","until":null,"leftOut":true,"lesson":"first-scene","own":true},"id":3}
{"type":"draft-saved","homework":{"title":null,"until":1769904000000,"task":{"kind":"puzzles","puzzles":["no-report"]},"meeting":"added-0-3"},"id":4}
{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false}}
{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":25}}', 1724861696);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 0, '', '{"type":"opened","code":"N3P5QA","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"story":"one-after-another"}}
{"type":"joined","member":"m1","token":"_n7hwzhLNYiNpdYA0XNwI_8aUu-F9VcuPB_eCyp54k8"}', 2521586866);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 2, 'm1:command-130', '{"type":"sat","member":"m1","seat":"P1"}', 4081258160);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 3, '', '{"type":"joined","member":"m2","token":"HBlRKnnejxfZp8edxImHEuH6LOZuSKm9PFZ7kGJrKk0"}', 1618854503);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 4, 'm2:command-131', '{"type":"sat","member":"m2","seat":"P2"}', 273762812);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 5, '', '{"type":"joined","member":"m3","token":"7vnU3fF-e2_thYUGL1D9TJF8nLTpKsGgjpvVhSl5lbA"}', 4148057039);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 6, 'm3:command-132', '{"type":"sat","member":"m3","seat":"A1"}', 1266850490);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 7, '', '{"type":"joined","member":"m4","token":"xDzu5MOHlwgz7XNnJbzzPFvN106ahlQ17hhYEsLztFQ"}', 1268845195);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 8, 'm4:command-133', '{"type":"sat","member":"m4","seat":"A2"}', 3777793389);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 9, '', '{"type":"joined","member":"m5","token":"r1_NRUwdNyv1gOrYQgrlQP-Oc3aOqqwFLXLxoSVQUPs"}', 621595929);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 10, 'm5:command-134', '{"type":"sat","member":"m5","seat":"A3"}', 3733044539);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 11, 'm1:command-135', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m5","seat":"A3"}
{"type":"manned","seat":"P3","bot":true}
{"type":"begun","session":"R1JWPrBkKCe8"}', 4177387232);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 0, '', '{"format":"three-armies.record/1","id":"R1JWPrBkKCe8","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"guided","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"battle":true,"story":"one-after-another","scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1"},{"do":"accept","by":"P1"},{"do":"claim","by":"P1"},{"do":"prepare","by":"P2"},{"do":"claim","by":"P2"}]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m5","bot":false}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{}}
{"seq":8,"at":0,"type":"cued","seat":"P1","cue":{"step":0,"task":"prepare"}}', 1537465544);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 63, 'm4:command-147', '{"seq":63,"at":10700,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":64,"at":10700,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":11200,"fate":"arrive","until":null}', 3551320810);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 9, 'm1:command-136', '{"seq":9,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":10,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":11,"at":600,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":12,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":13,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":14,"at":600,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1100,"fate":"arrive","until":null}', 1814878667);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 15, '', '{"seq":15,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":17,"at":1100,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 3540417657);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 18, 'm3:command-137', '{"seq":18,"at":2200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":19,"at":2200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2700,"fate":"arrive","until":null}', 3331614069);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 20, 'm4:command-138', '{"seq":20,"at":2300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":2300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2800,"fate":"arrive","until":null}', 1772962903);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 22, 'm5:command-139', '{"seq":22,"at":2400,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":23,"at":2400,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":2900,"fate":"arrive","until":null}', 3722521969);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 24, '', '{"seq":24,"at":2700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 327069764);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 25, '', '{"seq":25,"at":2800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 403133677);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 26, '', '{"seq":26,"at":2900,"type":"delivered","letter":"jpv1ybcc816n","copy":1}
{"seq":27,"at":2900,"type":"stepped","step":1,"say":{}}
{"seq":28,"at":2900,"type":"cued","seat":"P1","cue":{"step":1,"task":"accept","to":["A1","A2","A3"]}}', 157184748);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 29, 'm1:command-140', '{"seq":29,"at":4000,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":30,"at":4000,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":31,"at":4000,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":32,"at":4000,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":4500,"fate":"arrive","until":null}
{"seq":33,"at":4000,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":4500,"fate":"arrive","until":null}
{"seq":34,"at":4000,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":4500,"fate":"arrive","until":null}', 346883820);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 35, '', '{"seq":35,"at":4500,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}
{"seq":36,"at":4500,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":37,"at":4500,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 3335029193);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 38, 'm3:command-141', '{"seq":38,"at":5600,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":39,"at":5600,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":6100,"fate":"arrive","until":null}', 3791855629);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 40, 'm4:command-142', '{"seq":40,"at":5700,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":41,"at":5700,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":6200,"fate":"arrive","until":null}', 1450604222);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 42, 'm5:command-143', '{"seq":42,"at":5800,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"accepted","value":"06:00"}}
{"seq":43,"at":5800,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":6300,"fate":"arrive","until":null}', 1783541876);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 44, '', '{"seq":44,"at":6100,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 378713989);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 45, '', '{"seq":45,"at":6200,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3539867908);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 46, '', '{"seq":46,"at":6300,"type":"delivered","letter":"yey3tebpyg4c","copy":1}
{"seq":47,"at":6300,"type":"stepped","step":2,"say":{}}
{"seq":48,"at":6300,"type":"cued","seat":"P1","cue":{"step":2,"task":"claim"}}', 3454170935);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 49, 'm1:command-144', '{"seq":49,"at":7400,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0","yey3tebpyg4c"]}
{"seq":50,"at":7400,"type":"stepped","step":3,"say":{}}
{"seq":51,"at":7400,"type":"cued","seat":"P2","cue":{"step":3,"task":"prepare"}}', 1081547660);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 52, 'm2:command-145', '{"seq":52,"at":9000,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":53,"at":9000,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":54,"at":9000,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":55,"at":9000,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":9500,"fate":"arrive","until":null}
{"seq":56,"at":9000,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":9500,"fate":"arrive","until":null}
{"seq":57,"at":9000,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":9500,"fate":"arrive","until":null}', 3722974427);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 58, '', '{"seq":58,"at":9500,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":59,"at":9500,"type":"delivered","letter":"nexthk92tjzc","copy":1}
{"seq":60,"at":9500,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}', 721214639);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 61, 'm3:command-146', '{"seq":61,"at":10600,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":62,"at":10600,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":11100,"fate":"arrive","until":null}', 2072304455);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 33, 'm1:command-163', '{"seq":33,"at":7800,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 3059630167);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 34, 'm2:command-164', '{"seq":34,"at":7900,"type":"ordered","army":2,"by":"P2","value":"06:00"}', 1530913827);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 35, '', '{"seq":35,"at":9400,"type":"ended"}', 3793675808);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 65, 'm5:command-148', '{"seq":65,"at":10800,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":66,"at":10800,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":11300,"fate":"arrive","until":null}', 2043805885);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 67, '', '{"seq":67,"at":11100,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 2666287370);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 68, '', '{"seq":68,"at":11200,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 2461614487);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 69, '', '{"seq":69,"at":11300,"type":"delivered","letter":"19pp3stfzpy7","copy":1}
{"seq":70,"at":11300,"type":"stepped","step":4,"say":{}}
{"seq":71,"at":11300,"type":"cued","seat":"P2","cue":{"step":4,"task":"claim"}}', 2419245083);
INSERT INTO three_armies.log VALUES ('session/R1JWPrBkKCe8', 72, 'm2:command-149', '{"seq":72,"at":12400,"type":"claimed","by":"P2","n":1,"value":"06:00","evidence":["3he2zqwscbh4","8w042wxvf4e9","19pp3stfzpy7"]}
{"seq":73,"at":12400,"type":"ended"}', 808230143);
INSERT INTO three_armies.log VALUES ('room/N3P5QA', 18, '', '{"type":"over"}', 504113337);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 0, '', '{"type":"opened","code":"DJQN3A","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true}}
{"type":"joined","member":"m1","token":"uAT79cBvIrTD-VoIBdD6jR9jGuWUvlXi-UU98FAyBG8"}', 1399282873);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 2, 'm1:command-150', '{"type":"sat","member":"m1","seat":"P1"}', 2283521924);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 3, '', '{"type":"joined","member":"m2","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}', 3018308501);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 4, 'm2:command-151', '{"type":"sat","member":"m2","seat":"P2"}', 1795784904);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 5, '', '{"type":"joined","member":"m3","token":"rXr_OZQWfWj_D5btuMdIXbuDmg5zNiymXLmxe5de_js"}', 3407257707);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 6, 'm3:command-152', '{"type":"sat","member":"m3","seat":"A1"}', 819614606);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 7, '', '{"type":"joined","member":"m4","token":"5U-Ed1qsWJp0uiwcFt-uRomB1zDqnibf0O2OA2eAQzs"}', 2124163248);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 8, 'm4:command-153', '{"type":"sat","member":"m4","seat":"A2"}', 2591310937);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 9, 'm1:command-154', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"begun","session":"QFwQTXV8ElF1"}', 2724581168);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 0, '', '{"format":"three-armies.record/1","id":"QFwQTXV8ElF1","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 676949708);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 5, 'm1:command-155', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 2948090040);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2683752602);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 11, 'm3:command-156', '{"seq":11,"at":2100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":2100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2600,"fate":"arrive","until":null}', 3387328225);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 13, 'm4:command-157', '{"seq":13,"at":2200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":2200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2700,"fate":"arrive","until":null}', 3499955682);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 15, '', '{"seq":15,"at":2600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 953530181);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 16, '', '{"seq":16,"at":2700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1957523894);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 17, 'm1:command-158', '{"seq":17,"at":3800,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":3800,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":3800,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":4300,"fate":"arrive","until":null}
{"seq":20,"at":3800,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":4300,"fate":"arrive","until":null}', 4163853611);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 21, '', '{"seq":21,"at":4300,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":4300,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 4179555856);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 23, 'm3:command-159', '{"seq":23,"at":5400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":5400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":5900,"fate":"arrive","until":null}', 2869076887);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 25, 'm4:command-160', '{"seq":25,"at":5500,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":26,"at":5500,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":6000,"fate":"arrive","until":null}', 1511699879);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 27, '', '{"seq":27,"at":5900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 925365231);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 28, '', '{"seq":28,"at":6000,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3498226791);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 29, 'm1:command-161', '{"seq":29,"at":7100,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 1962295814);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 30, 'm1:command-162', '{"seq":30,"at":7200,"type":"sent","letter":{"id":"qh2vtk0gzt0m","from":"P1","to":"P2","kind":"announce","value":"06:00"}}
{"seq":31,"at":7200,"type":"departed","letter":"qh2vtk0gzt0m","copy":1,"due":7700,"fate":"arrive","until":null}', 3739301809);
INSERT INTO three_armies.log VALUES ('session/QFwQTXV8ElF1', 32, '', '{"seq":32,"at":7700,"type":"delivered","letter":"qh2vtk0gzt0m","copy":1}', 4128562692);
INSERT INTO three_armies.log VALUES ('room/XAMZTA', 0, '', '{"type":"opened","code":"XAMZTA","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true}}
{"type":"joined","member":"m1","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"C6xvW--4I1lc"}', 44913696);
INSERT INTO three_armies.log VALUES ('session/C6xvW--4I1lc', 0, '', '{"format":"three-armies.record/1","id":"C6xvW--4I1lc","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000","parent":{"session":"QFwQTXV8ElF1","seq":7}}
{"seq":1,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":4,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":2000,"fate":"arrive","until":null}
{"seq":5,"at":500,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":500,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":500,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":500,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":500,"type":"paused"}', 2416696376);
INSERT INTO three_armies.log VALUES ('room/DJQN3A', 15, 'm1:command-165', '{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m3","seat":"P1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"begun","session":"cf0f0t15cqqb"}', 19162200);
INSERT INTO three_armies.log VALUES ('session/cf0f0t15cqqb', 0, '', '{"format":"three-armies.record/1","id":"cf0f0t15cqqb","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m3","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m4","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}', 1864262823);
INSERT INTO three_armies.log VALUES ('session/cf0f0t15cqqb', 5, 'm3:command-166', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 1026718407);
INSERT INTO three_armies.log VALUES ('session/cf0f0t15cqqb', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 4182645089);
INSERT INTO three_armies.log VALUES ('session/cf0f0t15cqqb', 11, 'm1:command-167', '{"seq":11,"at":2100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":2100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2600,"fate":"arrive","until":null}', 686979921);
INSERT INTO three_armies.log VALUES ('session/cf0f0t15cqqb', 13, 'm2:command-168', '{"seq":13,"at":2200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":2200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2700,"fate":"arrive","until":null}', 3229000539);
INSERT INTO three_armies.log VALUES ('session/cf0f0t15cqqb', 15, '', '{"seq":15,"at":2600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2936111183);
INSERT INTO three_armies.log VALUES ('session/cf0f0t15cqqb', 16, '', '{"seq":16,"at":2700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3816375996);
INSERT INTO three_armies.log VALUES ('session/cf0f0t15cqqb', 17, 'm1:command-169', '{"seq":17,"at":3800,"type":"paused"}', 3533401645);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 0, '', '{"type":"opened","code":"ECEQ8S","link":"TRSRZry8h47z9yH8vB3j1zbtnEf3NY7DW2U1O5U0c_c","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null}]}
{"type":"tickets-graded","from":1}', 2084667027);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 3, '', '{"type":"link-added","link":"D3mgpYkrLz8J98crpwTZh5-lyYOpREW-akhT4RpD3mQ"}', 981960982);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 4, 'instructor:command-170', '{"type":"class-named","name":"CS 438"}', 230981464);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 5, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"assistant","sections":null,"link":"iI5ydKfmVzcSstq_gDj9eEc7757vB8ZKt8vkbalmlAg","revoked":false}}', 1646056089);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 6, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"assistant","sections":null,"link":"iI5ydKfmVzcSstq_gDj9eEc7757vB8ZKt8vkbalmlAg","revoked":false,"addedLinks":["9d69V5si_c_swxqN2wdzTENUQDFlEwllGcNRMShms1o"]}}', 2159392344);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 7, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"assistant","sections":null,"link":"eLqF0qWMKxF7iAZhYMVf5MiYDBAvTYr7sIb8DUT8EJI","revoked":false}}', 4106383190);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 8, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"assistant","sections":null,"link":"eLqF0qWMKxF7iAZhYMVf5MiYDBAvTYr7sIb8DUT8EJI","revoked":false,"addedLinks":["ZjzfPl4zH1VOcF6cmxPgaugE2CinVbFz-HmMPCVCO7k"]}}', 713043163);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 9, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"assistant","sections":null,"link":"eLqF0qWMKxF7iAZhYMVf5MiYDBAvTYr7sIb8DUT8EJI","revoked":true}}', 2804211513);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 10, '', '{"type":"visited"}', 1683915373);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 11, '', '{"type":"visited"}', 4219732467);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 12, '', '{"type":"visited"}', 2157609744);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 13, '', '{"type":"visited"}', 524288142);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 14, '', '{"type":"visited"}', 1990690518);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 15, '', '{"type":"visited"}', 3917284680);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 16, '', '{"type":"signed-out","people":[]}', 2831205522);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 17, '', '{"type":"signed-out","people":[]}', 1034948615);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 18, '', '{"type":"visited"}', 1101826843);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 19, '', '{"type":"visited"}', 3732277381);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 20, '', '{"type":"visited"}', 1562783533);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 21, '', '{"type":"arrived","student":"s1","token":"UW7XRdZ-PEl8vYQIAECVR1Io4DYOLhr8-_SDAQrHzR4"}
{"type":"went-home","students":["s1"]}', 4183673731);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 23, '', '{"type":"visited"}', 641248718);
INSERT INTO three_armies.log VALUES ('class/ECEQ8S', 24, '', '{"type":"visited"}', 1340025750);
INSERT INTO three_armies.log VALUES ('room/W534NA', 0, '', '{"type":"opened","code":"W534NA","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"exam","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true}}
{"type":"joined","member":"m1","token":"TUZgLDVEIZBr8y--MHYQnI8JYm7DZhteDZ4k561TAlU"}', 393401819);
INSERT INTO three_armies.log VALUES ('room/W534NA', 2, 'm1:command-171', '{"type":"sat","member":"m1","seat":"P1"}', 2883331706);
INSERT INTO three_armies.log VALUES ('room/W534NA', 3, '', '{"type":"joined","member":"m2","token":"3E9JmmpVQ7Z_3phSS65j5jjP3BF-xmd4lraIdh5qlJM"}', 2747367569);
INSERT INTO three_armies.log VALUES ('room/W534NA', 4, 'm2:command-172', '{"type":"sat","member":"m2","seat":"P2"}', 3519835819);
INSERT INTO three_armies.log VALUES ('room/W534NA', 5, '', '{"type":"joined","member":"m3","token":"YM4Ry9oC8ieg6IeF3LTC3lIrm4Zs-m5M6oCylrvcdus"}', 1248074451);
INSERT INTO three_armies.log VALUES ('room/W534NA', 6, 'm3:command-173', '{"type":"sat","member":"m3","seat":"P3"}', 4164703972);
INSERT INTO three_armies.log VALUES ('room/W534NA', 7, '', '{"type":"joined","member":"m4","token":"zWZjbMH8e6k_WJy1X4uuWF2fbDUusLbHIxZziQ7VfxA"}', 1629492394);
INSERT INTO three_armies.log VALUES ('room/W534NA', 8, 'm4:command-174', '{"type":"sat","member":"m4","seat":"A1"}', 3414297880);
INSERT INTO three_armies.log VALUES ('room/W534NA', 9, '', '{"type":"joined","member":"m5","token":"3_Wbe45vuWO-mOZXckDx9JEpzP_VOwXwqBB6I9LhTYc"}', 3098697999);
INSERT INTO three_armies.log VALUES ('room/W534NA', 10, 'm5:command-175', '{"type":"sat","member":"m5","seat":"A2"}', 756952506);
INSERT INTO three_armies.log VALUES ('room/W534NA', 11, '', '{"type":"joined","member":"m6","token":"ULpOnzqE3k8UyEQeNrMRRkWxK1aznDUi7G9VfopIL7o"}', 3264302972);
INSERT INTO three_armies.log VALUES ('room/W534NA', 12, 'm6:command-176', '{"type":"sat","member":"m6","seat":"A3"}', 908195989);
INSERT INTO three_armies.log VALUES ('room/W534NA', 13, 'm1:command-177', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m5","seat":"A2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"sat","member":"m6","seat":"A3"}
{"type":"begun","session":"C3dmpgzgGBCo"}', 2943200562);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 0, '', '{"format":"three-armies.record/1","id":"C3dmpgzgGBCo","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"exam","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m5","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m6","bot":false}', 20861298);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 7, 'm1:command-178', '{"seq":7,"at":700,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":700,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":700,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":700,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":11,"at":700,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":12,"at":700,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}', 2388625552);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 13, '', '{"seq":13,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":14,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":15,"at":1200,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":17,"at":1200,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":18,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":19,"at":1200,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 534797752);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 20, 'm4:command-179', '{"seq":20,"at":1800,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":21,"at":1800,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2300,"fate":"arrive","until":null}', 3368157415);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 22, 'm5:command-180', '{"seq":22,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":23,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2400,"fate":"arrive","until":null}', 2841556900);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 24, 'm6:command-181', '{"seq":24,"at":2000,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":25,"at":2000,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":2500,"fate":"arrive","until":null}', 2221761925);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 26, '', '{"seq":26,"at":2300,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2774142145);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 27, '', '{"seq":27,"at":2400,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1116436176);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 28, '', '{"seq":28,"at":2500,"type":"delivered","letter":"jpv1ybcc816n","copy":1}', 624957175);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 29, 'm1:command-182', '{"seq":29,"at":3100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":30,"at":3100,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":31,"at":3100,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":32,"at":3100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":33,"at":3100,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":34,"at":3100,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":3600,"fate":"arrive","until":null}', 2363406640);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 35, '', '{"seq":35,"at":3600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":36,"at":3600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":37,"at":3600,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 705862964);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 92, 'm6:command-193', '{"seq":92,"at":8200,"type":"answered","by":"A3","re":"gjxcpzff7wph","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"etbdrmmfzchx","from":"A3","to":"P2","n":2,"re":"gjxcpzff7wph","kind":"accepted","value":"07:00"}}
{"seq":93,"at":8200,"type":"departed","letter":"etbdrmmfzchx","copy":1,"due":8700,"fate":"arrive","until":null}', 2773803136);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 96, '', '{"seq":96,"at":36936,"type":"delivered","letter":"yey3tebpyg4c","copy":1}', 498502442);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 38, 'm2:command-183', '{"seq":38,"at":4200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":39,"at":4200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":40,"at":4200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":41,"at":4200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":42,"at":4200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":43,"at":4200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}', 2710645866);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 44, 'm5:command-184', '{"seq":44,"at":4300,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":45,"at":4300,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":4800,"fate":"arrive","until":null}', 1714081540);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 46, '', '{"seq":46,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":47,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":48,"at":4700,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}
{"seq":49,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":50,"at":4700,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":51,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":52,"at":4700,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 1027522521);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 53, '', '{"seq":53,"at":4800,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3962550970);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 54, 'm4:command-185', '{"seq":54,"at":5400,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}}
{"seq":55,"at":5400,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":5900,"fate":"arrive","until":null}', 419998309);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 56, 'm5:command-186', '{"seq":56,"at":5500,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":null}}
{"seq":57,"at":5500,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":6000,"fate":"arrive","until":null}', 4225871145);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 58, 'm6:command-187', '{"seq":58,"at":5600,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":null}}
{"seq":59,"at":5600,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":6100,"fate":"arrive","until":null}
{"seq":60,"at":5600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":5600,"fate":"arrive","until":null}
{"seq":61,"at":5600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":62,"at":5600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":5600,"fate":"arrive","until":null}
{"seq":63,"at":5600,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}', 2625816099);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 64, '', '{"seq":64,"at":5900,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 781688895);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 65, '', '{"seq":65,"at":6000,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 4090044632);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 66, '', '{"seq":66,"at":6100,"type":"delivered","letter":"19pp3stfzpy7","copy":1}', 1599700723);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 67, 'm4:command-188', '{"seq":67,"at":6700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":2,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"reject","promised":2}}
{"seq":68,"at":6700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":7200,"fate":"arrive","until":null}', 1621615883);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 69, 'm6:command-189', '{"seq":69,"at":6800,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":2,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":2}}
{"seq":70,"at":6800,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":7300,"fate":"arrive","until":null}', 1847627642);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 71, 'm2:command-190', '{"seq":71,"at":6900,"type":"sent","letter":{"id":"4wpcgybsdhqc","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":72,"at":6900,"type":"sent","letter":{"id":"88svfraf356z","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":73,"at":6900,"type":"sent","letter":{"id":"gjxcpzff7wph","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":74,"at":6900,"type":"departed","letter":"4wpcgybsdhqc","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":75,"at":6900,"type":"departed","letter":"88svfraf356z","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":76,"at":6900,"type":"departed","letter":"gjxcpzff7wph","copy":1,"due":7400,"fate":"arrive","until":null}', 1712399936);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 77, '', '{"seq":77,"at":7200,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 2288348193);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 78, '', '{"seq":78,"at":7300,"type":"delivered","letter":"yey3tebpyg4c","copy":1}', 4184882548);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 79, '', '{"seq":79,"at":7400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":80,"at":7400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":81,"at":7400,"type":"delivered","letter":"4wpcgybsdhqc","copy":1}
{"seq":82,"at":7400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":83,"at":7400,"type":"delivered","letter":"gjxcpzff7wph","copy":1}', 4224059571);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 84, 'm3:command-191', '{"seq":84,"at":8000,"type":"sent","letter":{"id":"yy7z96swqcsr","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":85,"at":8000,"type":"sent","letter":{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":86,"at":8000,"type":"sent","letter":{"id":"cc40tv2ymqsp","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":87,"at":8000,"type":"departed","letter":"yy7z96swqcsr","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":88,"at":8000,"type":"departed","letter":"beakkjw1pva7","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":89,"at":8000,"type":"departed","letter":"cc40tv2ymqsp","copy":1,"due":8500,"fate":"arrive","until":null}', 1365847532);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 90, 'm4:command-192', '{"seq":90,"at":8100,"type":"answered","by":"A1","re":"4wpcgybsdhqc","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"sz7bspyq08qv","from":"A1","to":"P2","n":2,"re":"4wpcgybsdhqc","kind":"accepted","value":"07:00"}}
{"seq":91,"at":8100,"type":"departed","letter":"sz7bspyq08qv","copy":1,"due":8600,"fate":"arrive","until":null}', 1341689586);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 147, '', '{"seq":147,"at":12500,"type":"delivered","letter":"48264br5xezk","copy":1}', 775572857);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 97, '', '{"seq":97,"at":37261,"type":"delivered","letter":"26nygqtcy1ce","copy":1}', 2834794034);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 94, '', '{"seq":94,"at":8500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":95,"at":8500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":96,"at":8500,"type":"delivered","letter":"yy7z96swqcsr","copy":1}
{"seq":97,"at":8500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":98,"at":8500,"type":"delivered","letter":"beakkjw1pva7","copy":1}
{"seq":99,"at":8500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":100,"at":8500,"type":"delivered","letter":"cc40tv2ymqsp","copy":1}', 2116212623);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 101, '', '{"seq":101,"at":8600,"type":"delivered","letter":"sz7bspyq08qv","copy":1}', 3180194842);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 102, '', '{"seq":102,"at":8700,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":null,"fate":"arrive","until":null}', 3964226418);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 103, 'm4:command-194', '{"seq":103,"at":9300,"type":"answered","by":"A1","re":"yy7z96swqcsr","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"7m53an79ps4v","from":"A1","to":"P3","n":3,"re":"yy7z96swqcsr","kind":"promise","accepted":null}}
{"seq":104,"at":9300,"type":"departed","letter":"7m53an79ps4v","copy":1,"due":9800,"fate":"arrive","until":null}', 3683904705);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 105, 'm5:command-195', '{"seq":105,"at":9400,"type":"answered","by":"A2","re":"beakkjw1pva7","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5x1rs5g30k9f","from":"A2","to":"P3","n":3,"re":"beakkjw1pva7","kind":"promise","accepted":null}}
{"seq":106,"at":9400,"type":"departed","letter":"5x1rs5g30k9f","copy":1,"due":9900,"fate":"arrive","until":null}
{"seq":107,"at":9400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":9400,"fate":"arrive","until":null}
{"seq":108,"at":9400,"type":"delivered","letter":"88svfraf356z","copy":1}', 1455938556);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 109, 'm6:command-196', '{"seq":109,"at":9500,"type":"answered","by":"A3","re":"cc40tv2ymqsp","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"8e91nk2nps0e","from":"A3","to":"P3","n":3,"re":"cc40tv2ymqsp","kind":"promise","accepted":null}}
{"seq":110,"at":9500,"type":"departed","letter":"8e91nk2nps0e","copy":1,"due":10000,"fate":"arrive","until":null}', 3259264038);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 111, '', '{"seq":111,"at":9800,"type":"delivered","letter":"7m53an79ps4v","copy":1}', 2910726662);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 112, '', '{"seq":112,"at":9900,"type":"delivered","letter":"5x1rs5g30k9f","copy":1}', 2591202626);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 113, '', '{"seq":113,"at":10000,"type":"delivered","letter":"8e91nk2nps0e","copy":1}', 2793694007);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 114, 'm5:command-197', '{"seq":114,"at":10600,"type":"answered","by":"A2","re":"88svfraf356z","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5wfcyth1kfb3","from":"A2","to":"P2","n":2,"re":"88svfraf356z","kind":"reject","promised":3}}
{"seq":115,"at":10600,"type":"departed","letter":"5wfcyth1kfb3","copy":1,"due":11100,"fate":"arrive","until":null}', 1496107010);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 116, 'm3:command-198', '{"seq":116,"at":10700,"type":"sent","letter":{"id":"26nygqtcy1ce","from":"P3","to":"A1","kind":"accept","n":3,"value":"08:00"}}
{"seq":117,"at":10700,"type":"sent","letter":{"id":"kk25pr667e3k","from":"P3","to":"A2","kind":"accept","n":3,"value":"08:00"}}
{"seq":118,"at":10700,"type":"sent","letter":{"id":"v31nv43p1c3h","from":"P3","to":"A3","kind":"accept","n":3,"value":"08:00"}}
{"seq":119,"at":10700,"type":"departed","letter":"26nygqtcy1ce","copy":1,"due":11200,"fate":"arrive","until":null}
{"seq":120,"at":10700,"type":"departed","letter":"kk25pr667e3k","copy":1,"due":11200,"fate":"arrive","until":null}
{"seq":121,"at":10700,"type":"departed","letter":"v31nv43p1c3h","copy":1,"due":11200,"fate":"arrive","until":null}', 3453903478);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 122, '', '{"seq":122,"at":11100,"type":"delivered","letter":"5wfcyth1kfb3","copy":1}', 1761513602);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 123, '', '{"seq":123,"at":11200,"type":"diverted","letter":"kk25pr667e3k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":124,"at":11200,"type":"diverted","letter":"v31nv43p1c3h","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":125,"at":11200,"type":"delivered","letter":"26nygqtcy1ce","copy":1}
{"seq":126,"at":11200,"type":"diverted","letter":"kk25pr667e3k","copy":1,"due":11200,"fate":"arrive","until":null}
{"seq":127,"at":11200,"type":"delivered","letter":"kk25pr667e3k","copy":1}
{"seq":128,"at":11200,"type":"diverted","letter":"v31nv43p1c3h","copy":1,"due":11200,"fate":"arrive","until":null}
{"seq":129,"at":11200,"type":"delivered","letter":"v31nv43p1c3h","copy":1}', 1969601020);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 130, 'm4:command-199', '{"seq":130,"at":11800,"type":"answered","by":"A1","re":"26nygqtcy1ce","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"sqp8b98s3ts9","from":"A1","to":"P3","n":3,"re":"26nygqtcy1ce","kind":"accepted","value":"08:00"}}
{"seq":131,"at":11800,"type":"departed","letter":"sqp8b98s3ts9","copy":1,"due":12300,"fate":"arrive","until":null}', 1939090501);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 132, 'm5:command-200', '{"seq":132,"at":11900,"type":"answered","by":"A2","re":"kk25pr667e3k","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"vm6apw7vp1vm","from":"A2","to":"P3","n":3,"re":"kk25pr667e3k","kind":"accepted","value":"08:00"}}
{"seq":133,"at":11900,"type":"departed","letter":"vm6apw7vp1vm","copy":1,"due":12400,"fate":"arrive","until":null}
{"seq":134,"at":11900,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":11900,"fate":"arrive","until":null}
{"seq":135,"at":11900,"type":"delivered","letter":"etbdrmmfzchx","copy":1}', 436311203);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 136, 'm6:command-201', '{"seq":136,"at":12000,"type":"answered","by":"A3","re":"v31nv43p1c3h","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"48264br5xezk","from":"A3","to":"P3","n":3,"re":"v31nv43p1c3h","kind":"accepted","value":"08:00"}}
{"seq":137,"at":12000,"type":"departed","letter":"48264br5xezk","copy":1,"due":12500,"fate":"arrive","until":null}', 3725649530);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 138, 'm2:command-202', '{"seq":138,"at":12100,"type":"claimed","by":"P2","n":2,"value":"07:00","evidence":["sz7bspyq08qv","etbdrmmfzchx"]}', 687027952);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 139, 'm2:command-203', '{"seq":139,"at":12200,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"announce","value":"07:00"}}
{"seq":140,"at":12200,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"announce","value":"07:00"}}
{"seq":141,"at":12200,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":12700,"fate":"arrive","until":null}
{"seq":142,"at":12200,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":12700,"fate":"arrive","until":null}', 212610421);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 143, '', '{"seq":143,"at":12300,"type":"delivered","letter":"sqp8b98s3ts9","copy":1}', 2720504638);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 144, 'm2:command-204', '{"seq":144,"at":12300,"type":"ordered","army":2,"by":"P2","value":"07:00"}', 2754164199);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 145, '', '{"seq":145,"at":12400,"type":"delivered","letter":"vm6apw7vp1vm","copy":1}', 327433101);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 146, 'm3:command-205', '{"seq":146,"at":12400,"type":"claimed","by":"P3","n":3,"value":"08:00","evidence":["sqp8b98s3ts9","vm6apw7vp1vm"]}', 3178594970);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 148, 'm3:command-206', '{"seq":148,"at":12500,"type":"sent","letter":{"id":"ted6txke753d","from":"P3","to":"P1","kind":"announce","value":"08:00"}}
{"seq":149,"at":12500,"type":"sent","letter":{"id":"q5thepmfvxyh","from":"P3","to":"P2","kind":"announce","value":"08:00"}}
{"seq":150,"at":12500,"type":"departed","letter":"ted6txke753d","copy":1,"due":13000,"fate":"arrive","until":null}
{"seq":151,"at":12500,"type":"departed","letter":"q5thepmfvxyh","copy":1,"due":13000,"fate":"arrive","until":null}', 56501170);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 152, 'm3:command-207', '{"seq":152,"at":12600,"type":"ordered","army":3,"by":"P3","value":"08:00"}', 4155647105);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 153, '', '{"seq":153,"at":12700,"type":"diverted","letter":"tc2mt8tmrynj","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":154,"at":12700,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 1623370460);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 155, '', '{"seq":155,"at":13000,"type":"diverted","letter":"ted6txke753d","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":156,"at":13000,"type":"diverted","letter":"q5thepmfvxyh","copy":1,"due":null,"fate":"arrive","until":null}', 4126401462);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 157, 'm1:command-208', '{"seq":157,"at":13700,"type":"ordered","army":1,"by":"P1","value":"07:00"}
{"seq":158,"at":13700,"type":"diverted","letter":"tc2mt8tmrynj","copy":1,"due":14200,"fate":"arrive","until":null}
{"seq":159,"at":13700,"type":"diverted","letter":"ted6txke753d","copy":1,"due":14200,"fate":"arrive","until":null}
{"seq":160,"at":13700,"type":"diverted","letter":"q5thepmfvxyh","copy":1,"due":14200,"fate":"arrive","until":null}', 1140395401);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 161, '', '{"seq":161,"at":14200,"type":"delivered","letter":"q5thepmfvxyh","copy":1}
{"seq":162,"at":14200,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}
{"seq":163,"at":14200,"type":"delivered","letter":"ted6txke753d","copy":1}', 3661511150);
INSERT INTO three_armies.log VALUES ('session/C3dmpgzgGBCo', 164, '', '{"seq":164,"at":15200,"type":"ended"}', 3979312914);
INSERT INTO three_armies.log VALUES ('room/W534NA', 20, '', '{"type":"over"}', 3082594779);
INSERT INTO three_armies.log VALUES ('room/W534NA', 21, 'm1:command-209', '{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m4","seat":"P1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m5","seat":"P2"}
{"type":"sat","member":"m3","seat":"A3"}
{"type":"sat","member":"m6","seat":"P3"}
{"type":"begun","session":"v75FlyA1chmU"}', 4122386188);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 0, '', '{"format":"three-armies.record/1","id":"v75FlyA1chmU","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"exam","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m5","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m6","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m3","bot":false}', 1923951758);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 7, 'm4:command-210', '{"seq":7,"at":700,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":700,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":700,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":700,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":11,"at":700,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":12,"at":700,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}', 3609983721);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 13, '', '{"seq":13,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":14,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":15,"at":1200,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":17,"at":1200,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":18,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":19,"at":1200,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 2681412807);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 20, 'm1:command-211', '{"seq":20,"at":1800,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":21,"at":1800,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2300,"fate":"arrive","until":null}', 2282668542);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 22, 'm2:command-212', '{"seq":22,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":23,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2400,"fate":"arrive","until":null}', 4082060737);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 24, 'm3:command-213', '{"seq":24,"at":2000,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":25,"at":2000,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":2500,"fate":"arrive","until":null}', 3321767751);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 26, '', '{"seq":26,"at":2300,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3593398323);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 27, '', '{"seq":27,"at":2400,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 838832674);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 28, '', '{"seq":28,"at":2500,"type":"delivered","letter":"jpv1ybcc816n","copy":1}', 1446310405);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 29, 'm4:command-214', '{"seq":29,"at":3100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":30,"at":3100,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":31,"at":3100,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":32,"at":3100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":33,"at":3100,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":34,"at":3100,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":3600,"fate":"arrive","until":null}', 831492760);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 35, '', '{"seq":35,"at":3600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":36,"at":3600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":37,"at":3600,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 2776703776);
INSERT INTO three_armies.log VALUES ('session/hJ8MEgO_IVcO', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1066383421);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 38, 'm5:command-215', '{"seq":38,"at":4200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":39,"at":4200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":40,"at":4200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":41,"at":4200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":42,"at":4200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":43,"at":4200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}', 1126888036);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 44, 'm2:command-216', '{"seq":44,"at":4300,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":45,"at":4300,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":4800,"fate":"arrive","until":null}', 1151616061);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 46, '', '{"seq":46,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":47,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":48,"at":4700,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}
{"seq":49,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":50,"at":4700,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":51,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":52,"at":4700,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 3171810982);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 53, '', '{"seq":53,"at":4800,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2673565256);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 54, 'm1:command-217', '{"seq":54,"at":5400,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}}
{"seq":55,"at":5400,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":5900,"fate":"arrive","until":null}', 1486612647);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 56, 'm2:command-218', '{"seq":56,"at":5500,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":57,"at":5500,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":6000,"fate":"arrive","until":null}', 3084360461);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 58, 'm3:command-219', '{"seq":58,"at":5600,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":null}}
{"seq":59,"at":5600,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":6100,"fate":"arrive","until":null}
{"seq":60,"at":5600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":5600,"fate":"arrive","until":null}
{"seq":61,"at":5600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":62,"at":5600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":5600,"fate":"arrive","until":null}
{"seq":63,"at":5600,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}', 1710112944);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 64, '', '{"seq":64,"at":5900,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 1575175373);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 65, '', '{"seq":65,"at":6000,"type":"diverted","letter":"8w042wxvf4e9","copy":1,"due":null,"fate":"arrive","until":null}', 4153659175);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 66, '', '{"seq":66,"at":6100,"type":"delivered","letter":"19pp3stfzpy7","copy":1}', 741186049);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 67, 'm1:command-220', '{"seq":67,"at":6700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":2,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"reject","promised":2}}
{"seq":68,"at":6700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":7200,"fate":"arrive","until":null}', 3974588099);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 69, 'm3:command-221', '{"seq":69,"at":6800,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":2,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":2}}
{"seq":70,"at":6800,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":7300,"fate":"arrive","until":null}', 3797945522);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 71, 'm5:command-222', '{"seq":71,"at":6900,"type":"sent","letter":{"id":"4wpcgybsdhqc","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":72,"at":6900,"type":"sent","letter":{"id":"88svfraf356z","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":73,"at":6900,"type":"sent","letter":{"id":"gjxcpzff7wph","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":74,"at":6900,"type":"departed","letter":"4wpcgybsdhqc","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":75,"at":6900,"type":"departed","letter":"88svfraf356z","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":76,"at":6900,"type":"departed","letter":"gjxcpzff7wph","copy":1,"due":7400,"fate":"arrive","until":null}', 2103289075);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 77, '', '{"seq":77,"at":7200,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 4212230355);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 78, '', '{"seq":78,"at":7300,"type":"delivered","letter":"yey3tebpyg4c","copy":1}', 2315573638);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 79, '', '{"seq":79,"at":7400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":80,"at":7400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":81,"at":7400,"type":"delivered","letter":"4wpcgybsdhqc","copy":1}
{"seq":82,"at":7400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":83,"at":7400,"type":"delivered","letter":"gjxcpzff7wph","copy":1}', 3545282581);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 84, 'm6:command-223', '{"seq":84,"at":8000,"type":"sent","letter":{"id":"yy7z96swqcsr","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":85,"at":8000,"type":"sent","letter":{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":86,"at":8000,"type":"sent","letter":{"id":"cc40tv2ymqsp","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":87,"at":8000,"type":"departed","letter":"yy7z96swqcsr","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":88,"at":8000,"type":"departed","letter":"beakkjw1pva7","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":89,"at":8000,"type":"departed","letter":"cc40tv2ymqsp","copy":1,"due":8500,"fate":"arrive","until":null}', 3192883679);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 90, 'm1:command-224', '{"seq":90,"at":8100,"type":"answered","by":"A1","re":"4wpcgybsdhqc","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"sz7bspyq08qv","from":"A1","to":"P2","n":2,"re":"4wpcgybsdhqc","kind":"accepted","value":"07:00"}}
{"seq":91,"at":8100,"type":"departed","letter":"sz7bspyq08qv","copy":1,"due":8600,"fate":"arrive","until":null}', 2494033408);
INSERT INTO three_armies.log VALUES ('room/S97N35', 8, 'm2:command-446', '{"type":"replied","question":0,"answer":false,"seq":7}', 54362238);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 50, '', '{"type":"enrolled","room":"FNS3M7","members":{"m2":"p3"}}', 2046267991);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 92, 'm3:command-225', '{"seq":92,"at":8200,"type":"answered","by":"A3","re":"gjxcpzff7wph","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"etbdrmmfzchx","from":"A3","to":"P2","n":2,"re":"gjxcpzff7wph","kind":"accepted","value":"07:00"}}
{"seq":93,"at":8200,"type":"departed","letter":"etbdrmmfzchx","copy":1,"due":8700,"fate":"arrive","until":null}', 2114682994);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 94, '', '{"seq":94,"at":8500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":95,"at":8500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":96,"at":8500,"type":"delivered","letter":"yy7z96swqcsr","copy":1}
{"seq":97,"at":8500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":98,"at":8500,"type":"delivered","letter":"beakkjw1pva7","copy":1}
{"seq":99,"at":8500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":100,"at":8500,"type":"delivered","letter":"cc40tv2ymqsp","copy":1}', 3189278819);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 101, '', '{"seq":101,"at":8600,"type":"delivered","letter":"sz7bspyq08qv","copy":1}', 1012939312);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 102, '', '{"seq":102,"at":8700,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":null,"fate":"arrive","until":null}', 3344301814);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 103, 'm1:command-226', '{"seq":103,"at":9300,"type":"answered","by":"A1","re":"yy7z96swqcsr","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"7m53an79ps4v","from":"A1","to":"P3","n":3,"re":"yy7z96swqcsr","kind":"promise","accepted":{"n":2,"value":"07:00"}}}
{"seq":104,"at":9300,"type":"departed","letter":"7m53an79ps4v","copy":1,"due":9800,"fate":"arrive","until":null}', 1413539178);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 105, 'm2:command-227', '{"seq":105,"at":9400,"type":"answered","by":"A2","re":"beakkjw1pva7","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5x1rs5g30k9f","from":"A2","to":"P3","n":3,"re":"beakkjw1pva7","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":106,"at":9400,"type":"departed","letter":"5x1rs5g30k9f","copy":1,"due":9900,"fate":"arrive","until":null}
{"seq":107,"at":9400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":9400,"fate":"arrive","until":null}
{"seq":108,"at":9400,"type":"delivered","letter":"88svfraf356z","copy":1}', 233255609);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 109, 'm3:command-228', '{"seq":109,"at":9500,"type":"answered","by":"A3","re":"cc40tv2ymqsp","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"8e91nk2nps0e","from":"A3","to":"P3","n":3,"re":"cc40tv2ymqsp","kind":"promise","accepted":{"n":2,"value":"07:00"}}}
{"seq":110,"at":9500,"type":"departed","letter":"8e91nk2nps0e","copy":1,"due":10000,"fate":"arrive","until":null}', 1053751598);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 111, '', '{"seq":111,"at":9800,"type":"diverted","letter":"7m53an79ps4v","copy":1,"due":null,"fate":"arrive","until":null}', 3293033674);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 112, '', '{"seq":112,"at":9900,"type":"delivered","letter":"5x1rs5g30k9f","copy":1}', 463424360);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 113, '', '{"seq":113,"at":10000,"type":"diverted","letter":"8e91nk2nps0e","copy":1,"due":null,"fate":"arrive","until":null}', 2479447109);
INSERT INTO three_armies.log VALUES ('session/v75FlyA1chmU', 114, 'm1:command-229', '{"seq":114,"at":10600,"type":"paused"}', 2605453368);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 0, '', '{"type":"opened","code":"PX4SQY","link":"un5FOSMdYBet00Nrr_oU-W3g4ipbByvkig292HxMFUI","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles"},{"kind":"vote","minutes":null,"id":"vote","question":{"text":"A majority? (vote)","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"vote","minutes":null,"id":"again","question":{"text":"A majority? (again)","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"ticket","minutes":null,"id":"ticket","concepts":["promising"],"questions":[{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}]},{"kind":"end","minutes":null,"id":"end"}]}
{"type":"tickets-graded","from":1}', 3588354936);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 3, '', '{"type":"visited"}', 2121100222);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 4, '', '{"type":"arrived","student":"s1","token":"t_ZaxwtIB8Im-OEU3RGFP2NYAH1RdwqC8lhk3x1N8_Y"}', 1673856829);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 5, '', '{"type":"arrived","student":"s2","token":"f3JWnoWlS5KR3FG2r-plQzDcliss01m_V00uvg4eTLI"}', 287827789);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 6, '', '{"type":"arrived","student":"s3","token":"QvLz3eH6NIVzhbqYGG42Y1Sy_LKs1I6nXki4hgwKd5Y"}', 3782287218);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 7, '', '{"type":"arrived","student":"s4","token":"_NyBFL3uLkfYczy1xXxAPSncBEuety3Dx_VuWjnDhSQ"}', 4128076213);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 8, '', '{"type":"arrived","student":"s5","token":"toHptUPh_QAGmC8OYHkwyMUKj59pOS39lUBOpQWzmcw"}', 403882270);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 9, '', '{"type":"arrived","student":"s6","token":"248laxP33CMtWDg8BXub4FBFBZkRMoarO8HoaPc8hlg"}', 2952714790);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 10, 'instructor:command-230', '{"type":"counting-begun"}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603871000}', 305940811);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 13, '', '{"type":"roomed","room":"VJSR3E"}
{"type":"placed","student":"s1","place":{"room":"VJSR3E","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"VJSR3E","seat":"A2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"VJSR3E","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"VJSR3E","seat":"A1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"VJSR3E","seat":"P2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"VJSR3E","seat":"A3","role":"player"}}', 1658048890);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 0, '', '{"type":"opened","code":"VJSR3E","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"PX4SQY"}
{"type":"joined","member":"m1","token":"un5FOSMdYBet00Nrr_oU-W3g4ipbByvkig292HxMFUI"}', 917382541);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 20, '', '{"type":"enrolled","room":"VJSR3E","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4","m6":"s5","m7":"s6"}}
{"type":"battle-set","room":"VJSR3E","number":1,"after":null,"step":"battles","earlier":0}', 1413706768);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 121, '', '{"seq":121,"at":63900,"type":"diverted","letter":"7m53an79ps4v","copy":1,"due":63900,"fate":"arrive","until":null}
{"seq":122,"at":63900,"type":"delivered","letter":"7m53an79ps4v","copy":1}', 141294897);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 2, '', '{"type":"joined","member":"m2","token":"t_ZaxwtIB8Im-OEU3RGFP2NYAH1RdwqC8lhk3x1N8_Y"}
{"type":"joined","member":"m3","token":"f3JWnoWlS5KR3FG2r-plQzDcliss01m_V00uvg4eTLI"}
{"type":"joined","member":"m4","token":"QvLz3eH6NIVzhbqYGG42Y1Sy_LKs1I6nXki4hgwKd5Y"}
{"type":"joined","member":"m5","token":"_NyBFL3uLkfYczy1xXxAPSncBEuety3Dx_VuWjnDhSQ"}
{"type":"joined","member":"m6","token":"toHptUPh_QAGmC8OYHkwyMUKj59pOS39lUBOpQWzmcw"}
{"type":"joined","member":"m7","token":"248laxP33CMtWDg8BXub4FBFBZkRMoarO8HoaPc8hlg"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"P2"}
{"type":"sat","member":"m7","seat":"A3"}', 3494631477);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 14, 'm1:CQ_-Hs0wH0zr-start', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true}}
{"type":"in-series","number":1}
{"type":"begun","session":"GrEBIaGqt8Ac"}', 2599718486);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 0, '', '{"format":"three-armies.record/1","id":"GrEBIaGqt8Ac","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m6","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 1310850663);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 22, '', '{"type":"played","room":"VJSR3E","session":"GrEBIaGqt8Ac","at":1767603871000,"scope":{"meeting":1}}', 4093012779);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 7, 'm2:command-231', '{"seq":7,"at":800,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":800,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":800,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":800,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":2477,"fate":"arrive","until":null}
{"seq":11,"at":800,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1880,"fate":"arrive","until":null}
{"seq":12,"at":800,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1947,"fate":"arrive","until":null}', 2701775932);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 13, '', '{"seq":13,"at":1880,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3863326406);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 14, 'm3:command-232', '{"seq":14,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":15,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":3360,"fate":"arrive","until":null}', 1779228423);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 16, '', '{"seq":16,"at":1947,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 2505161839);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 17, '', '{"seq":17,"at":2477,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 4029691144);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 18, 'm5:command-233', '{"seq":18,"at":3000,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":19,"at":3000,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":4826,"fate":"arrive","until":null}', 1170185184);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 20, '', '{"seq":20,"at":3360,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 136437298);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 21, '', '{"seq":21,"at":4826,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3012260623);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 22, 'm2:command-234', '{"seq":22,"at":5100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":23,"at":5100,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":24,"at":5100,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":25,"at":5100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":7014,"fate":"arrive","until":null}
{"seq":26,"at":5100,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":6657,"fate":"arrive","until":null}
{"seq":27,"at":5100,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":7070,"fate":"arrive","until":null}', 1267637216);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 28, 'm6:command-235', '{"seq":28,"at":6200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":29,"at":6200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":30,"at":6200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":31,"at":6200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":7597,"fate":"arrive","until":null}
{"seq":32,"at":6200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":7500,"fate":"arrive","until":null}
{"seq":33,"at":6200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":8032,"fate":"arrive","until":null}', 4083202637);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 34, '', '{"seq":34,"at":6657,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 4182180484);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 35, '', '{"seq":35,"at":7014,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}', 1871241004);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 36, '', '{"seq":36,"at":7070,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}', 121680496);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 37, 'm3:command-236', '{"seq":37,"at":7300,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":38,"at":7300,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":9087,"fate":"arrive","until":null}', 2490092028);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 39, '', '{"seq":39,"at":7500,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}', 1418007900);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 40, '', '{"seq":40,"at":7597,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}', 4002772413);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 41, '', '{"seq":41,"at":8032,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 3103427598);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 42, 'm5:command-237', '{"seq":42,"at":8400,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}}
{"seq":43,"at":8400,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":9629,"fate":"arrive","until":null}', 1176958938);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 44, 'm3:command-238', '{"seq":44,"at":8500,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":null}}
{"seq":45,"at":8500,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":9902,"fate":"arrive","until":null}', 938647096);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 46, '', '{"seq":46,"at":9087,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 1448702494);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 47, '', '{"seq":47,"at":9629,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 3100368678);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 48, '', '{"seq":48,"at":9902,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 2539959910);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 49, 'm6:command-239', '{"seq":49,"at":10600,"type":"sent","letter":{"id":"4wpcgybsdhqc","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":50,"at":10600,"type":"sent","letter":{"id":"88svfraf356z","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":51,"at":10600,"type":"sent","letter":{"id":"gjxcpzff7wph","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":52,"at":10600,"type":"departed","letter":"4wpcgybsdhqc","copy":1,"due":12479,"fate":"arrive","until":null}
{"seq":53,"at":10600,"type":"departed","letter":"88svfraf356z","copy":1,"due":11892,"fate":"arrive","until":null}
{"seq":54,"at":10600,"type":"departed","letter":"gjxcpzff7wph","copy":1,"due":12147,"fate":"arrive","until":null}', 704856949);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 55, '', '{"seq":55,"at":11892,"type":"diverted","letter":"88svfraf356z","copy":1,"due":null,"fate":"arrive","until":null}', 2708094728);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 56, '', '{"seq":56,"at":12147,"type":"delivered","letter":"gjxcpzff7wph","copy":1}', 2076340363);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 57, '', '{"seq":57,"at":12479,"type":"delivered","letter":"4wpcgybsdhqc","copy":1}', 596067428);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 58, '', '{"seq":58,"at":51947,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":51947,"fate":"arrive","until":null}
{"seq":59,"at":51947,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":60,"at":51947,"type":"diverted","letter":"88svfraf356z","copy":1,"due":51947,"fate":"arrive","until":null}
{"seq":61,"at":51947,"type":"delivered","letter":"88svfraf356z","copy":1}', 1396931805);
INSERT INTO three_armies.log VALUES ('session/GrEBIaGqt8Ac', 62, 'm1:command-240', '{"seq":62,"at":56900,"type":"ended"}', 3346388833);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 17, '', '{"type":"over"}', 2590790646);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 23, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"GrEBIaGqt8Ac","seq":22,"seat":"P1","decision":"move 3","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A2","n":1,"kind":"promise","accepted":null},{"from":"A1","n":1,"kind":"promise","accepted":null}]}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s5","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"GrEBIaGqt8Ac","seq":49,"seat":"P2","decision":"move 3","command":{"type":"accept","to":["A1"],"n":2,"value":"07:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":2,"kind":"promise","accepted":null},{"from":"A2","n":2,"kind":"promise","accepted":null}]}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s4","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"GrEBIaGqt8Ac","seq":18,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"GrEBIaGqt8Ac","seq":42,"seat":"A1","decision":"answer yhsxyxnkq6vb","command":{"type":"answer","re":"yhsxyxnkq6vb","entry":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"GrEBIaGqt8Ac","seq":14,"seat":"A2","decision":"answer hpzt2x6tgen5","command":{"type":"answer","re":"hpzt2x6tgen5","entry":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"GrEBIaGqt8Ac","seq":37,"seat":"A2","decision":"answer mk0zm0nm06t6","command":{"type":"answer","re":"mk0zm0nm06t6","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}},"practice":true},{"concept":"reporting","right":false,"helped":false,"source":{"kind":"move","session":"GrEBIaGqt8Ac","seq":44,"seat":"A2","decision":"answer 70y4nqbzzy0k","command":{"type":"answer","re":"70y4nqbzzy0k","entry":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":null}},"rule":"G4","stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"letters":[{"from":"P1","kind":"prepare","n":1},{"from":"P1","kind":"accept","n":1,"value":"06:00"}]},"letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}},"practice":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s5"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s4"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s3"],"activity":"play battles","done":false,"misses":{"s3":{"seconds":57,"offline":0}}}
{"type":"participated","scope":{"meeting":1},"who":["s6"],"activity":"play battles","done":false,"misses":{"s6":{"seconds":57,"offline":0}}}
{"type":"marked","session":"GrEBIaGqt8Ac"}', 1379027703);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 18, 'm2:command-241', '{"type":"readied","member":"m2","on":true}', 1500208437);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 19, 'm3:command-242', '{"type":"readied","member":"m3","on":true}', 2388449840);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 20, 'm4:command-243', '{"type":"readied","member":"m4","on":true}', 2552704004);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 21, 'm5:command-244', '{"type":"readied","member":"m5","on":true}', 3887090313);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 22, 'm6:command-245', '{"type":"readied","member":"m6","on":true}', 3979945039);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 23, 'm7:command-246', '{"type":"readied","member":"m7","on":true}', 974037834);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 34, '', '{"type":"placed","student":"s1","place":{"room":"VJSR3E","seat":"A1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"VJSR3E","seat":"P2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"VJSR3E","seat":"A3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"VJSR3E","seat":"P1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"VJSR3E","seat":"A2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"VJSR3E","seat":"P3","role":"player"}}
{"type":"battle-set","room":"VJSR3E","number":2,"after":"GrEBIaGqt8Ac","step":"battles","earlier":1}', 3443070441);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 24, 'm1:aw7H6YO3rDK4-start', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m3"}
{"type":"stood","member":"m4"}
{"type":"stood","member":"m5"}
{"type":"stood","member":"m6"}
{"type":"stood","member":"m7"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"A3"}
{"type":"sat","member":"m5","seat":"P1"}
{"type":"sat","member":"m6","seat":"A2"}
{"type":"sat","member":"m7","seat":"P3"}
{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true}}
{"type":"in-series","number":2}
{"type":"begun","session":"clXoCfbGXEiz"}', 3195709925);
INSERT INTO three_armies.log VALUES ('session/clXoCfbGXEiz', 0, '', '{"format":"three-armies.record/1","id":"clXoCfbGXEiz","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m7","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m6","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m4","bot":false}', 1637689376);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 41, '', '{"type":"played","room":"VJSR3E","session":"clXoCfbGXEiz","at":1767603928600,"scope":{"meeting":1}}', 243561538);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 42, 'instructor:at-the-battles', '{"type":"activity-closed","activity":"play battles","who":["s1","s2","s3","s4","s5","s6"]}
{"type":"activity-counted","meeting":1,"activity":"play battles","on":true}
{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603929800}
{"type":"discussion-opened","question":{"concept":null,"text":"A majority? (vote)","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}},"origin":null}', 2858398024);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 39, '', '{"type":"over"}', 4160046990);
INSERT INTO three_armies.log VALUES ('session/clXoCfbGXEiz', 7, '', '{"seq":7,"at":1200,"type":"ended"}', 1598701859);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 40, '', '{"type":"withheld","on":true}
{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 2247822902);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 46, '', '{"type":"marked","session":"clXoCfbGXEiz"}', 4275453426);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 47, 's1:command-248', '{"type":"discussion-voted","student":"s1","option":"b"}', 1757146393);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 48, 'instructor:command-249', '{"type":"activity-counted","meeting":1,"activity":"vote 1","on":true}', 4211392947);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 49, 'instructor:command-250', '{"type":"activity-closed","activity":"vote 1","who":["s1","s2","s3","s4","s5","s6"]}
{"type":"activity-counted","meeting":1,"activity":"vote 1","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2","s3","s4","s5","s6"],"activity":"vote 1","done":false,"misses":{"s2":{"seconds":1,"offline":1},"s3":{"seconds":1,"offline":1},"s4":{"seconds":1,"offline":1},"s5":{"seconds":1,"offline":1},"s6":{"seconds":1,"offline":1}}}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1"],"done":true}
{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603930800}
{"type":"discussion-opened","question":{"concept":null,"text":"A majority? (again)","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}},"origin":null}', 2392974570);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 55, 'instructor:command-251', '{"type":"activity-closed","activity":"vote 2","who":["s1","s2","s3","s4","s5","s6"]}
{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603931000}', 2311981277);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 42, '', '{"type":"withheld","on":false}', 3049632537);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 57, 's1:command-252', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"c7bcafb373bd86e22419"}', 2840058543);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 58, 's1:command-253', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"promise-is-final","source":{"kind":"question","topic":"promising","seed":"c7bcafb373bd86e22419","option":"prepare-8"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":9,"concepts":["promising"],"questions":[{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}}]}', 3602630801);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 61, 's1:command-254', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"57c99544565b6583fc8c"}', 2829264213);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 62, 's1:command-255', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"promise-is-final","source":{"kind":"question","topic":"promising","seed":"57c99544565b6583fc8c","option":"prepare-11"},"ticket":true}]}', 457348486);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 63, 'instructor:command-256', '{"type":"activity-closed","activity":"ticket","who":["s1","s2","s3","s4","s5","s6"]}
{"type":"stepped","step":5,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603931800}', 1645419659);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 65, '', '{"type":"excused","meeting":1,"who":"s2","activity":"vote 1","on":true}', 3788699833);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 0, '', '{"type":"opened","code":"7FAPT2","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true}}
{"type":"joined","member":"m1","token":"h0aBC3-B187Zf4MqvfvD_q5fOWhAqK8n9X5ktStku6o"}', 2896882993);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 2, 'm1:command-257', '{"type":"sat","member":"m1","seat":"P1"}', 3800232409);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 3, '', '{"type":"joined","member":"m2","token":"jjyWYkmMHnw-JXK5PCgBOZEvvJa6kjtAJ2o50iN9HAs"}', 1471975022);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 4, 'm2:command-258', '{"type":"sat","member":"m2","seat":"P2"}', 2021430468);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 5, '', '{"type":"joined","member":"m3","token":"b92Q-VXqOHxVfAh96AY0diQN1LFeXEZjJKxb3DkhiNA"}', 4083764052);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 6, 'm3:command-259', '{"type":"sat","member":"m3","seat":"P3"}', 1368173707);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 7, '', '{"type":"joined","member":"m4","token":"x4BoLy3sxc2ePyhPYCVm7kDfGFP8DBRyOjxdLvCXWaQ"}', 807498783);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 8, 'm4:command-260', '{"type":"sat","member":"m4","seat":"A1"}', 3538603563);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 9, '', '{"type":"joined","member":"m5","token":"D_VxrDvowSCMXC6CWNVX4imEE5g-n6Zx6TTXBPTsZVQ"}', 1616815332);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 10, 'm5:command-261', '{"type":"sat","member":"m5","seat":"A2"}', 2417235987);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 11, '', '{"type":"joined","member":"m6","token":"nyqJx-Q7O6bDK8p6rumvVhC7WMqfcjU0l95qwcORgIo"}', 1248449210);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 12, 'm6:command-262', '{"type":"sat","member":"m6","seat":"A3"}', 2334903612);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 13, 'm1:command-263', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m5","seat":"A2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"sat","member":"m6","seat":"A3"}
{"type":"begun","session":"JokdFeaF6uTw"}', 1742515181);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 0, '', '{"format":"three-armies.record/1","id":"JokdFeaF6uTw","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"07:00","P2":"08:00","P3":"06:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A3","A1"],"officers":["P1","P2","P3"],"trick":"delay","hero":"P3"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m5","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m6","bot":false}', 1460032349);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 7, 'm1:command-264', '{"seq":7,"at":700,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":700,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":700,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":700,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":11,"at":700,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":12,"at":700,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}', 1564526274);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 58, '', '{"seq":58,"at":8900,"type":"delivered","letter":"19pp3stfzpy7","copy":1}', 990591297);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 16, '', '{"type":"over"}', 2669834600);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 13, '', '{"seq":13,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":14,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":15,"at":1200,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":17,"at":1200,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":18,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":19,"at":1200,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 3084205644);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 20, 'm4:command-265', '{"seq":20,"at":1800,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":21,"at":1800,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2300,"fate":"arrive","until":null}', 2311817718);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 22, 'm5:command-266', '{"seq":22,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":23,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2400,"fate":"arrive","until":null}', 3909664110);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 24, 'm6:command-267', '{"seq":24,"at":2000,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":25,"at":2000,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":2500,"fate":"arrive","until":null}', 3292229455);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 26, '', '{"seq":26,"at":2300,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3655087366);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 27, '', '{"seq":27,"at":2400,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1041059607);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 28, '', '{"seq":28,"at":2500,"type":"delivered","letter":"jpv1ybcc816n","copy":1}', 1506160432);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 29, 'm1:command-268', '{"seq":29,"at":3100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":30,"at":3100,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":31,"at":3100,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":32,"at":3100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":33,"at":3100,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":34,"at":3100,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":3600,"fate":"arrive","until":null}', 39873609);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 35, '', '{"seq":35,"at":3600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":36,"at":3600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":37,"at":3600,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 4412154);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 38, 'm2:command-269', '{"seq":38,"at":4200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":39,"at":4200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":40,"at":4200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":41,"at":4200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":42,"at":4200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":43,"at":4200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}', 3865299531);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 44, 'm5:command-270', '{"seq":44,"at":4300,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":45,"at":4300,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":4800,"fate":"arrive","until":null}', 1539999925);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 46, '', '{"seq":46,"at":4700,"type":"diverted","letter":"yhsxyxnkq6vb","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":47,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":48,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}', 1669784320);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 49, '', '{"seq":49,"at":4800,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 1433135223);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 50, '', '{"seq":50,"at":50000,"type":"diverted","letter":"yhsxyxnkq6vb","copy":1,"due":50000,"fate":"arrive","until":null}
{"seq":51,"at":50000,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}
{"seq":52,"at":50000,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":50000,"fate":"arrive","until":null}
{"seq":53,"at":50000,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":54,"at":50000,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":50000,"fate":"arrive","until":null}
{"seq":55,"at":50000,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 142894544);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 56, 'm4:command-271', '{"seq":56,"at":50400,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}}
{"seq":57,"at":50400,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":50900,"fate":"arrive","until":null}', 2955119911);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 58, 'm5:command-272', '{"seq":58,"at":50500,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":59,"at":50500,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":51000,"fate":"arrive","until":null}', 3662051051);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 60, 'm6:command-273', '{"seq":60,"at":50600,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":null}}
{"seq":61,"at":50600,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":51100,"fate":"arrive","until":null}
{"seq":62,"at":50600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":50600,"fate":"arrive","until":null}
{"seq":63,"at":50600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":64,"at":50600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":50600,"fate":"arrive","until":null}
{"seq":65,"at":50600,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}', 4145034370);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 66, '', '{"seq":66,"at":50900,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 1942604314);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 67, '', '{"seq":67,"at":51000,"type":"diverted","letter":"8w042wxvf4e9","copy":1,"due":null,"fate":"arrive","until":null}', 3243348459);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 68, '', '{"seq":68,"at":51100,"type":"delivered","letter":"19pp3stfzpy7","copy":1}', 2268082718);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 69, 'm4:command-274', '{"seq":69,"at":51700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":2,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"reject","promised":2}}
{"seq":70,"at":51700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":52200,"fate":"arrive","until":null}', 4106473602);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 71, 'm6:command-275', '{"seq":71,"at":51800,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":2,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":2}}
{"seq":72,"at":51800,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":52300,"fate":"arrive","until":null}', 2074363299);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 73, 'm2:command-276', '{"seq":73,"at":51900,"type":"sent","letter":{"id":"4wpcgybsdhqc","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":74,"at":51900,"type":"sent","letter":{"id":"88svfraf356z","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":75,"at":51900,"type":"sent","letter":{"id":"gjxcpzff7wph","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":76,"at":51900,"type":"departed","letter":"4wpcgybsdhqc","copy":1,"due":52400,"fate":"arrive","until":null}
{"seq":77,"at":51900,"type":"departed","letter":"88svfraf356z","copy":1,"due":52400,"fate":"arrive","until":null}
{"seq":78,"at":51900,"type":"departed","letter":"gjxcpzff7wph","copy":1,"due":52400,"fate":"arrive","until":null}', 465247961);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 79, '', '{"seq":79,"at":52200,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 2587139081);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 80, '', '{"seq":80,"at":52300,"type":"delivered","letter":"yey3tebpyg4c","copy":1}', 2884807624);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 81, '', '{"seq":81,"at":52400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":82,"at":52400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":83,"at":52400,"type":"delivered","letter":"4wpcgybsdhqc","copy":1}
{"seq":84,"at":52400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":52400,"fate":"arrive","until":null}
{"seq":85,"at":52400,"type":"delivered","letter":"gjxcpzff7wph","copy":1}', 2298265111);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 86, 'm3:command-277', '{"seq":86,"at":53000,"type":"sent","letter":{"id":"yy7z96swqcsr","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":87,"at":53000,"type":"sent","letter":{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":88,"at":53000,"type":"sent","letter":{"id":"cc40tv2ymqsp","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":89,"at":53000,"type":"departed","letter":"yy7z96swqcsr","copy":1,"due":53500,"fate":"arrive","until":null}
{"seq":90,"at":53000,"type":"departed","letter":"beakkjw1pva7","copy":1,"due":53500,"fate":"arrive","until":null}
{"seq":91,"at":53000,"type":"departed","letter":"cc40tv2ymqsp","copy":1,"due":53500,"fate":"arrive","until":null}
{"seq":92,"at":53000,"type":"diverted","letter":"8w042wxvf4e9","copy":1,"due":53000,"fate":"arrive","until":null}
{"seq":93,"at":53000,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 1250249404);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 94, 'm4:command-278', '{"seq":94,"at":53100,"type":"answered","by":"A1","re":"4wpcgybsdhqc","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"sz7bspyq08qv","from":"A1","to":"P2","n":2,"re":"4wpcgybsdhqc","kind":"accepted","value":"07:00"}}
{"seq":95,"at":53100,"type":"departed","letter":"sz7bspyq08qv","copy":1,"due":53600,"fate":"arrive","until":null}', 3008484798);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 96, 'm6:command-279', '{"seq":96,"at":53200,"type":"answered","by":"A3","re":"gjxcpzff7wph","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"etbdrmmfzchx","from":"A3","to":"P2","n":2,"re":"gjxcpzff7wph","kind":"accepted","value":"07:00"}}
{"seq":97,"at":53200,"type":"departed","letter":"etbdrmmfzchx","copy":1,"due":53700,"fate":"arrive","until":null}', 2151406164);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 98, '', '{"seq":98,"at":53500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":99,"at":53500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":100,"at":53500,"type":"delivered","letter":"yy7z96swqcsr","copy":1}
{"seq":101,"at":53500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":53500,"fate":"arrive","until":null}
{"seq":102,"at":53500,"type":"delivered","letter":"beakkjw1pva7","copy":1}
{"seq":103,"at":53500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":53500,"fate":"arrive","until":null}
{"seq":104,"at":53500,"type":"delivered","letter":"cc40tv2ymqsp","copy":1}', 3269983357);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 105, '', '{"seq":105,"at":53600,"type":"delivered","letter":"sz7bspyq08qv","copy":1}', 1118496808);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 106, '', '{"seq":106,"at":53700,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":null,"fate":"arrive","until":null}', 3318717073);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 107, 'm4:command-280', '{"seq":107,"at":54300,"type":"answered","by":"A1","re":"yy7z96swqcsr","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"7m53an79ps4v","from":"A1","to":"P3","n":3,"re":"yy7z96swqcsr","kind":"promise","accepted":{"n":2,"value":"07:00"}}}
{"seq":108,"at":54300,"type":"departed","letter":"7m53an79ps4v","copy":1,"due":54800,"fate":"arrive","until":null}', 222817926);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 109, 'm5:command-281', '{"seq":109,"at":54400,"type":"answered","by":"A2","re":"beakkjw1pva7","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5x1rs5g30k9f","from":"A2","to":"P3","n":3,"re":"beakkjw1pva7","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":110,"at":54400,"type":"departed","letter":"5x1rs5g30k9f","copy":1,"due":54900,"fate":"arrive","until":null}
{"seq":111,"at":54400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":54400,"fate":"arrive","until":null}
{"seq":112,"at":54400,"type":"delivered","letter":"88svfraf356z","copy":1}', 3672048243);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 113, 'm6:command-282', '{"seq":113,"at":54500,"type":"answered","by":"A3","re":"cc40tv2ymqsp","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"8e91nk2nps0e","from":"A3","to":"P3","n":3,"re":"cc40tv2ymqsp","kind":"promise","accepted":{"n":2,"value":"07:00"}}}
{"seq":114,"at":54500,"type":"departed","letter":"8e91nk2nps0e","copy":1,"due":55000,"fate":"arrive","until":null}', 3453584272);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 115, '', '{"seq":115,"at":54800,"type":"diverted","letter":"7m53an79ps4v","copy":1,"due":null,"fate":"arrive","until":null}', 3743884383);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 116, '', '{"seq":116,"at":54900,"type":"delivered","letter":"5x1rs5g30k9f","copy":1}', 57897239);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 117, '', '{"seq":117,"at":55000,"type":"diverted","letter":"8e91nk2nps0e","copy":1,"due":null,"fate":"arrive","until":null}', 2259080765);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 118, 'm5:command-283', '{"seq":118,"at":55600,"type":"answered","by":"A2","re":"88svfraf356z","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5wfcyth1kfb3","from":"A2","to":"P2","n":2,"re":"88svfraf356z","kind":"reject","promised":3}}
{"seq":119,"at":55600,"type":"departed","letter":"5wfcyth1kfb3","copy":1,"due":56100,"fate":"arrive","until":null}', 1116788506);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 120, '', '{"seq":120,"at":56100,"type":"delivered","letter":"5wfcyth1kfb3","copy":1}', 3480397661);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 123, 'm3:command-284', '{"seq":123,"at":64700,"type":"sent","letter":{"id":"26nygqtcy1ce","from":"P3","to":"A1","kind":"accept","n":3,"value":"07:00"}}
{"seq":124,"at":64700,"type":"sent","letter":{"id":"kk25pr667e3k","from":"P3","to":"A2","kind":"accept","n":3,"value":"07:00"}}
{"seq":125,"at":64700,"type":"sent","letter":{"id":"v31nv43p1c3h","from":"P3","to":"A3","kind":"accept","n":3,"value":"07:00"}}
{"seq":126,"at":64700,"type":"departed","letter":"26nygqtcy1ce","copy":1,"due":65200,"fate":"arrive","until":null}
{"seq":127,"at":64700,"type":"departed","letter":"kk25pr667e3k","copy":1,"due":65200,"fate":"arrive","until":null}
{"seq":128,"at":64700,"type":"departed","letter":"v31nv43p1c3h","copy":1,"due":65200,"fate":"arrive","until":null}', 101675154);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 129, '', '{"seq":129,"at":65200,"type":"diverted","letter":"26nygqtcy1ce","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":130,"at":65200,"type":"diverted","letter":"kk25pr667e3k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":131,"at":65200,"type":"diverted","letter":"v31nv43p1c3h","copy":1,"due":null,"fate":"arrive","until":null}', 3610695377);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 132, '', '{"seq":132,"at":102300,"type":"diverted","letter":"26nygqtcy1ce","copy":1,"due":102300,"fate":"arrive","until":null}
{"seq":133,"at":102300,"type":"delivered","letter":"26nygqtcy1ce","copy":1}
{"seq":134,"at":102300,"type":"diverted","letter":"kk25pr667e3k","copy":1,"due":102300,"fate":"arrive","until":null}
{"seq":135,"at":102300,"type":"delivered","letter":"kk25pr667e3k","copy":1}
{"seq":136,"at":102300,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":102300,"fate":"arrive","until":null}
{"seq":137,"at":102300,"type":"delivered","letter":"etbdrmmfzchx","copy":1}
{"seq":138,"at":102300,"type":"diverted","letter":"v31nv43p1c3h","copy":1,"due":102300,"fate":"arrive","until":null}
{"seq":139,"at":102300,"type":"delivered","letter":"v31nv43p1c3h","copy":1}', 4239680483);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 140, 'm4:command-285', '{"seq":140,"at":102800,"type":"answered","by":"A1","re":"26nygqtcy1ce","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"sqp8b98s3ts9","from":"A1","to":"P3","n":3,"re":"26nygqtcy1ce","kind":"accepted","value":"07:00"}}
{"seq":141,"at":102800,"type":"departed","letter":"sqp8b98s3ts9","copy":1,"due":103300,"fate":"arrive","until":null}', 231095073);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 142, 'm5:command-286', '{"seq":142,"at":102900,"type":"answered","by":"A2","re":"kk25pr667e3k","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"vm6apw7vp1vm","from":"A2","to":"P3","n":3,"re":"kk25pr667e3k","kind":"accepted","value":"07:00"}}
{"seq":143,"at":102900,"type":"departed","letter":"vm6apw7vp1vm","copy":1,"due":103400,"fate":"arrive","until":null}', 1458912941);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 144, 'm6:command-287', '{"seq":144,"at":103000,"type":"answered","by":"A3","re":"v31nv43p1c3h","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"48264br5xezk","from":"A3","to":"P3","n":3,"re":"v31nv43p1c3h","kind":"accepted","value":"07:00"}}
{"seq":145,"at":103000,"type":"departed","letter":"48264br5xezk","copy":1,"due":103500,"fate":"arrive","until":null}', 2907384374);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 146, 'm2:command-288', '{"seq":146,"at":103100,"type":"claimed","by":"P2","n":2,"value":"07:00","evidence":["sz7bspyq08qv","etbdrmmfzchx"]}', 443944990);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 147, 'm2:command-289', '{"seq":147,"at":103200,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"announce","value":"07:00"}}
{"seq":148,"at":103200,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"announce","value":"07:00"}}
{"seq":149,"at":103200,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":103700,"fate":"arrive","until":null}
{"seq":150,"at":103200,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":103700,"fate":"arrive","until":null}', 3553200501);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 151, '', '{"seq":151,"at":103300,"type":"delivered","letter":"sqp8b98s3ts9","copy":1}', 1249087345);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 152, 'm2:command-290', '{"seq":152,"at":103300,"type":"ordered","army":2,"by":"P2","value":"07:00"}', 2984770273);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 153, '', '{"seq":153,"at":103400,"type":"delivered","letter":"vm6apw7vp1vm","copy":1}
{"seq":154,"at":103400,"type":"diverted","letter":"8e91nk2nps0e","copy":1,"due":103400,"fate":"arrive","until":null}
{"seq":155,"at":103400,"type":"delivered","letter":"8e91nk2nps0e","copy":1}', 1665834972);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 156, 'm3:command-291', '{"seq":156,"at":103400,"type":"claimed","by":"P3","n":3,"value":"07:00","evidence":["sqp8b98s3ts9","vm6apw7vp1vm"]}', 4059716211);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 157, '', '{"seq":157,"at":103500,"type":"delivered","letter":"48264br5xezk","copy":1}', 374800025);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 158, 'm3:command-292', '{"seq":158,"at":103500,"type":"sent","letter":{"id":"ted6txke753d","from":"P3","to":"P1","kind":"announce","value":"07:00"}}
{"seq":159,"at":103500,"type":"sent","letter":{"id":"q5thepmfvxyh","from":"P3","to":"P2","kind":"announce","value":"07:00"}}
{"seq":160,"at":103500,"type":"departed","letter":"ted6txke753d","copy":1,"due":104000,"fate":"arrive","until":null}
{"seq":161,"at":103500,"type":"departed","letter":"q5thepmfvxyh","copy":1,"due":104000,"fate":"arrive","until":null}', 4039211291);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 162, 'm3:command-293', '{"seq":162,"at":103600,"type":"ordered","army":3,"by":"P3","value":"07:00"}', 1340888394);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 163, '', '{"seq":163,"at":103700,"type":"diverted","letter":"tc2mt8tmrynj","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":164,"at":103700,"type":"delivered","letter":"ks19xnjvabfv","copy":1}
{"seq":165,"at":103700,"type":"diverted","letter":"tc2mt8tmrynj","copy":1,"due":103700,"fate":"arrive","until":null}
{"seq":166,"at":103700,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 3456274208);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 167, '', '{"seq":167,"at":104000,"type":"diverted","letter":"q5thepmfvxyh","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":168,"at":104000,"type":"delivered","letter":"ted6txke753d","copy":1}
{"seq":169,"at":104000,"type":"diverted","letter":"q5thepmfvxyh","copy":1,"due":104000,"fate":"arrive","until":null}
{"seq":170,"at":104000,"type":"delivered","letter":"q5thepmfvxyh","copy":1}', 2986258307);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 171, 'm1:command-294', '{"seq":171,"at":104700,"type":"ordered","army":1,"by":"P1","value":"07:00"}', 3087967692);
INSERT INTO three_armies.log VALUES ('session/JokdFeaF6uTw', 172, '', '{"seq":172,"at":106200,"type":"ended"}', 2669559789);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 20, '', '{"type":"over","result":{"trick":"delay","winner":"blue","parts":{"hero":["m3"],"few":["m5"]}}}', 2173781778);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 21, 'm2:command-296', '{"type":"readied","member":"m2","on":true}', 3150767595);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 22, 'm3:command-297', '{"type":"readied","member":"m3","on":true}', 3929217480);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 23, 'm4:command-298', '{"type":"readied","member":"m4","on":true}', 4061072699);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 24, 'm5:command-299', '{"type":"readied","member":"m5","on":true}', 3719422109);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 25, 'm6:command-300', '{"type":"readied","member":"m6","on":true}', 1328128656);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 90, '', '{"seq":90,"at":36129,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 4181814798);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 91, '', '{"seq":91,"at":36285,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 2468525553);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 26, 'm1:after-JokdFeaF6uTw', '{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m4","seat":"P1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m5","seat":"P2"}
{"type":"sat","member":"m3","seat":"A3"}
{"type":"sat","member":"m6","seat":"P3"}
{"type":"begun","session":"z_LmGw-cPOhP"}', 1250188565);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 0, '', '{"format":"three-armies.record/1","id":"z_LmGw-cPOhP","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"09:00","P2":"08:00","P3":"14:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true,"ambush":{"opening":"copied-promise","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"],"trick":"copy","hero":"P3"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m5","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m6","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m3","bot":false}', 803796679);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 7, 'm4:command-301', '{"seq":7,"at":700,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":700,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":700,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":700,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":11,"at":700,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":12,"at":700,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}', 1355825612);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 13, '', '{"seq":13,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":14,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":15,"at":1200,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":17,"at":1200,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 127527379);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 18, 'm1:command-302', '{"seq":18,"at":1800,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":19,"at":1800,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2300,"fate":"arrive","until":null}', 512695602);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 20, 'm2:command-303', '{"seq":20,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2400,"fate":"arrive","until":null}', 749532864);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 22, '', '{"seq":22,"at":2300,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2604129313);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 23, '', '{"seq":23,"at":2400,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2095490608);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 24, 'm4:command-304', '{"seq":24,"at":3000,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":25,"at":3000,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":26,"at":3000,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":27,"at":3000,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":3500,"fate":"arrive","until":null}
{"seq":28,"at":3000,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":3500,"fate":"arrive","until":null}
{"seq":29,"at":3000,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":3500,"fate":"arrive","until":null}', 1436250211);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 30, '', '{"seq":30,"at":3500,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":31,"at":3500,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":32,"at":3500,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 2998167546);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 33, 'm2:command-305', '{"seq":33,"at":4100,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":34,"at":4100,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":4600,"fate":"arrive","until":null}', 3065451363);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 35, '', '{"seq":35,"at":4600,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2997944528);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 36, 'm5:command-306', '{"seq":36,"at":7200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":37,"at":7200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":38,"at":7200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":39,"at":7200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":7700,"fate":"arrive","until":null}
{"seq":40,"at":7200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":7700,"fate":"arrive","until":null}
{"seq":41,"at":7200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":7700,"fate":"arrive","until":null}', 2957340699);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 42, '', '{"seq":42,"at":7700,"type":"diverted","letter":"yhsxyxnkq6vb","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":43,"at":7700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":44,"at":7700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}', 3197130789);
INSERT INTO three_armies.log VALUES ('session/z_LmGw-cPOhP', 45, 'm1:command-307', '{"seq":45,"at":13300,"type":"ended"}', 2304858713);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 33, '', '{"type":"over","result":{"trick":"copy","winner":null,"parts":{}}}', 1082057015);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 34, 'm2:command-309', '{"type":"readied","member":"m2","on":true}', 4198756631);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 35, 'm3:command-310', '{"type":"readied","member":"m3","on":true}', 1350757323);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 36, 'm4:command-311', '{"type":"readied","member":"m4","on":true}', 3974537415);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 37, 'm5:command-312', '{"type":"readied","member":"m5","on":true}', 1003562946);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 38, 'm6:command-313', '{"type":"readied","member":"m6","on":true}', 3013311371);
INSERT INTO three_armies.log VALUES ('room/7FAPT2', 39, 'm1:after-z_LmGw-cPOhP', '{"type":"sat","member":"m4","seat":"A1"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m5","seat":"A2"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m6","seat":"A3"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"begun","session":"ZUP4C-wi1oHu"}', 50919814);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 92, '', '{"seq":92,"at":36342,"type":"delivered","letter":"19pp3stfzpy7","copy":1}', 1321103826);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 0, '', '{"format":"three-armies.record/1","id":"ZUP4C-wi1oHu","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"09:00","P2":"14:00","P3":"08:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true,"ambush":{"opening":"own-time","few":["A1"],"many":["A2","A3"],"officers":["P1","P2","P3"],"trick":"capture","hero":"P2"},"uncoached":["P1","P2","P3","A1","A2","A3"],"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m5","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m6","bot":false}', 3739216264);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 7, 'm1:command-314', '{"seq":7,"at":700,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":700,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":700,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":700,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":11,"at":700,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":12,"at":700,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}', 2979103288);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 13, '', '{"seq":13,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":14,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":15,"at":1200,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":17,"at":1200,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2898745519);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 18, 'm4:command-315', '{"seq":18,"at":1800,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":19,"at":1800,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2300,"fate":"arrive","until":null}', 2153983175);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 20, 'm5:command-316', '{"seq":20,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2400,"fate":"arrive","until":null}', 2235332435);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 22, '', '{"seq":22,"at":2300,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1671104265);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 23, '', '{"seq":23,"at":2400,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2219474200);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 24, 'm1:command-317', '{"seq":24,"at":3000,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":25,"at":3000,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":26,"at":3000,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":27,"at":3000,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":3500,"fate":"arrive","until":null}
{"seq":28,"at":3000,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":3500,"fate":"arrive","until":null}
{"seq":29,"at":3000,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":3500,"fate":"arrive","until":null}', 2381609665);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 30, '', '{"seq":30,"at":3500,"type":"diverted","letter":"mk0zm0nm06t6","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":31,"at":3500,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":32,"at":3500,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 2343994734);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 33, 'm4:command-318', '{"seq":33,"at":4100,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":34,"at":4100,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":4600,"fate":"arrive","until":null}', 2405940253);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 35, '', '{"seq":35,"at":4600,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 3685067528);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 36, 'm2:command-319', '{"seq":36,"at":7200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":37,"at":7200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":38,"at":7200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":39,"at":7200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":7700,"fate":"arrive","until":null}
{"seq":40,"at":7200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":7700,"fate":"arrive","until":null}
{"seq":41,"at":7200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":7700,"fate":"arrive","until":null}', 1393864373);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 42, '', '{"seq":42,"at":7700,"type":"diverted","letter":"yhsxyxnkq6vb","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":43,"at":7700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":44,"at":7700,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":45,"at":7700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":7700,"fate":"arrive","until":null}
{"seq":46,"at":7700,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 1206538917);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 47, 'm5:command-320', '{"seq":47,"at":8300,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":null},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":null}}
{"seq":48,"at":8300,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":8800,"fate":"arrive","until":null}', 3131070752);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 49, 'm6:command-321', '{"seq":49,"at":8400,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":null}}
{"seq":50,"at":8400,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":8900,"fate":"arrive","until":null}
{"seq":51,"at":8400,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":8400,"fate":"arrive","until":null}
{"seq":52,"at":8400,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}
{"seq":53,"at":8400,"type":"diverted","letter":"mk0zm0nm06t6","copy":1,"due":8400,"fate":"arrive","until":null}
{"seq":54,"at":8400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}
{"seq":55,"at":8400,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":8400,"fate":"arrive","until":null}
{"seq":56,"at":8400,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}', 2668507788);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 57, '', '{"seq":57,"at":8800,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 2901972425);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 59, 'm5:command-322', '{"seq":59,"at":9500,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":2,"accepted":null},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"reject","promised":2}}
{"seq":60,"at":9500,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":10000,"fate":"arrive","until":null}', 1314235226);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 61, 'm6:command-323', '{"seq":61,"at":9600,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":2,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"reject","promised":2}}
{"seq":62,"at":9600,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":10100,"fate":"arrive","until":null}', 1294237161);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 63, 'm6:command-324', '{"seq":63,"at":9700,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":2,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":2}}
{"seq":64,"at":9700,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":10200,"fate":"arrive","until":null}', 3283110710);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 65, 'm2:command-325', '{"seq":65,"at":9800,"type":"sent","letter":{"id":"4wpcgybsdhqc","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":66,"at":9800,"type":"sent","letter":{"id":"88svfraf356z","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":67,"at":9800,"type":"sent","letter":{"id":"gjxcpzff7wph","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":68,"at":9800,"type":"departed","letter":"4wpcgybsdhqc","copy":1,"due":10300,"fate":"arrive","until":null}
{"seq":69,"at":9800,"type":"departed","letter":"88svfraf356z","copy":1,"due":10300,"fate":"arrive","until":null}
{"seq":70,"at":9800,"type":"departed","letter":"gjxcpzff7wph","copy":1,"due":10300,"fate":"arrive","until":null}', 2961877268);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 71, '', '{"seq":71,"at":10000,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 780115089);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 72, '', '{"seq":72,"at":10100,"type":"delivered","letter":"jpv1ybcc816n","copy":1}', 2897273306);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 73, '', '{"seq":73,"at":10200,"type":"delivered","letter":"yey3tebpyg4c","copy":1}', 1541636678);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 74, '', '{"seq":74,"at":10300,"type":"diverted","letter":"88svfraf356z","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":75,"at":10300,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":76,"at":10300,"type":"delivered","letter":"4wpcgybsdhqc","copy":1}
{"seq":77,"at":10300,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":10300,"fate":"arrive","until":null}
{"seq":78,"at":10300,"type":"delivered","letter":"gjxcpzff7wph","copy":1}', 450163565);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 79, 'm4:command-326', '{"seq":79,"at":10900,"type":"answered","by":"A1","re":"4wpcgybsdhqc","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"4wpcgybsdhqc","kind":"accepted","value":"07:00"}}
{"seq":80,"at":10900,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":11400,"fate":"arrive","until":null}', 3870364248);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 81, 'm6:command-327', '{"seq":81,"at":11000,"type":"answered","by":"A3","re":"gjxcpzff7wph","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"etbdrmmfzchx","from":"A3","to":"P2","n":2,"re":"gjxcpzff7wph","kind":"accepted","value":"07:00"}}
{"seq":82,"at":11000,"type":"departed","letter":"etbdrmmfzchx","copy":1,"due":11500,"fate":"arrive","until":null}
{"seq":83,"at":11000,"type":"captured","letter":"yhsxyxnkq6vb","copy":1}', 1794665116);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 84, '', '{"seq":84,"at":11400,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 3061142785);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 85, '', '{"seq":85,"at":11500,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":null,"fate":"arrive","until":null}', 3724072651);
INSERT INTO three_armies.log VALUES ('session/ZUP4C-wi1oHu', 86, 'm1:command-328', '{"seq":86,"at":14100,"type":"paused"}', 232564876);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 0, '', '{"type":"opened","code":"K67P3J","link":"6qlkIsnEZzIRGeqrFhslLapF9nMVB--2jCNLhW464bQ","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","sets":true},{"kind":"discuss","minutes":null,"id":"discuss"},{"kind":"vote","minutes":null,"id":"vote","question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"ticket","minutes":null,"id":"ticket","concepts":["promising"]},{"kind":"end","minutes":null,"id":"end"}]}
{"type":"tickets-graded","from":1}', 3554935297);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 3, '', '{"type":"visited"}', 3150843721);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 4, '', '{"type":"arrived","student":"s1","token":"6U4oJR6zyOLavYDU0zuukctduI92OMYrXBdMT6jG7Ok"}', 2247125810);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 5, '', '{"type":"arrived","student":"s2","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}', 2409523763);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 6, '', '{"type":"arrived","student":"s3","token":"AxphFJWUac3W-EqKI6wie7Szk3Z5diUcVKgANAB_mKk"}', 2977403337);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 7, '', '{"type":"arrived","student":"s4","token":"5U-Ed1qsWJp0uiwcFt-uRomB1zDqnibf0O2OA2eAQzs"}', 3690903436);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 8, '', '{"type":"arrived","student":"s5","token":"yXsodsevjeewGxYeuhrpIanMVMGU0KTy9JCmJYF5T0Q"}', 2379560306);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 9, '', '{"type":"arrived","student":"s6","token":"pwZf0FQqjVS9q7C6iQBmSHm6aXRloIG4xL0zr4UWqSw"}', 3620247078);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 10, 'instructor:command-329', '{"type":"scheme-set","scheme":2}
{"type":"counting-begun"}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"HQFVCCZDSDTDDQGHMTWF","at":1767604072100}', 3414351323);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 14, '', '{"type":"roomed","room":"HFRCZG"}
{"type":"placed","student":"s1","place":{"room":"HFRCZG","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"HFRCZG","seat":"A2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"HFRCZG","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"HFRCZG","seat":"A1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"HFRCZG","seat":"P2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"HFRCZG","seat":"A3","role":"player"}}', 1207784864);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 93, '', '{"seq":93,"at":36502,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 2715764060);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 94, '', '{"seq":94,"at":36623,"type":"delivered","letter":"v31nv43p1c3h","copy":1}', 2665907707);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 95, '', '{"seq":95,"at":36707,"type":"diverted","letter":"kk25pr667e3k","copy":1,"due":null,"fate":"arrive","until":null}', 2696312617);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 0, '', '{"type":"opened","code":"HFRCZG","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"K67P3J"}
{"type":"joined","member":"m1","token":"6qlkIsnEZzIRGeqrFhslLapF9nMVB--2jCNLhW464bQ"}', 4001953487);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 21, '', '{"type":"enrolled","room":"HFRCZG","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4","m6":"s5","m7":"s6"}}
{"type":"battle-set","room":"HFRCZG","number":1,"after":null,"step":"battles","earlier":0}', 3862754271);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 2, '', '{"type":"joined","member":"m2","token":"6U4oJR6zyOLavYDU0zuukctduI92OMYrXBdMT6jG7Ok"}
{"type":"joined","member":"m3","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}
{"type":"joined","member":"m4","token":"AxphFJWUac3W-EqKI6wie7Szk3Z5diUcVKgANAB_mKk"}
{"type":"joined","member":"m5","token":"5U-Ed1qsWJp0uiwcFt-uRomB1zDqnibf0O2OA2eAQzs"}
{"type":"joined","member":"m6","token":"yXsodsevjeewGxYeuhrpIanMVMGU0KTy9JCmJYF5T0Q"}
{"type":"joined","member":"m7","token":"pwZf0FQqjVS9q7C6iQBmSHm6aXRloIG4xL0zr4UWqSw"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"P2"}
{"type":"sat","member":"m7","seat":"A3"}', 2356721882);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 14, 'm1:twzToMlgUOYP-start', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true}}
{"type":"in-series","number":1,"keepsBots":true}
{"type":"begun","session":"JpPYRU9snyKp"}', 956886569);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 0, '', '{"format":"three-armies.record/1","id":"JpPYRU9snyKp","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"07:00","P2":"08:00","P3":"06:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A3","A1"],"officers":["P1","P2","P3"],"trick":"delay","hero":"P3"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m6","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 3697221502);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 23, '', '{"type":"played","room":"HFRCZG","session":"JpPYRU9snyKp","at":1767604072100,"scope":{"meeting":1}}', 763576586);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 7, 'm2:command-330', '{"seq":7,"at":800,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":800,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":800,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":800,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":2477,"fate":"arrive","until":null}
{"seq":11,"at":800,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1880,"fate":"arrive","until":null}
{"seq":12,"at":800,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1947,"fate":"arrive","until":null}', 1501667676);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 13, '', '{"seq":13,"at":1880,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2120412629);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 14, 'm3:command-331', '{"seq":14,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":15,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":3360,"fate":"arrive","until":null}', 1102426149);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 16, '', '{"seq":16,"at":1947,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 225902460);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 17, 'm7:command-332', '{"seq":17,"at":2000,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":18,"at":2000,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":3922,"fate":"arrive","until":null}', 242509421);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 19, '', '{"seq":19,"at":2477,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3047379112);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 20, 'm5:command-333', '{"seq":20,"at":3100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":21,"at":3100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":4926,"fate":"arrive","until":null}', 920118606);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 22, '', '{"seq":22,"at":3360,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1993427249);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 23, '', '{"seq":23,"at":3922,"type":"delivered","letter":"jpv1ybcc816n","copy":1}', 2382117448);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 24, 'm2:command-334', '{"seq":24,"at":4200,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":25,"at":4200,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":26,"at":4200,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":27,"at":4200,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":6114,"fate":"arrive","until":null}
{"seq":28,"at":4200,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":5757,"fate":"arrive","until":null}
{"seq":29,"at":4200,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":6170,"fate":"arrive","until":null}', 3988228076);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 30, '', '{"seq":30,"at":4926,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1274685979);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 31, '', '{"seq":31,"at":5757,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 817848453);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 32, '', '{"seq":32,"at":6114,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}', 1567805604);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 33, '', '{"seq":33,"at":6170,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}', 3624091838);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 34, 'm3:command-335', '{"seq":34,"at":6300,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":35,"at":6300,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":8087,"fate":"arrive","until":null}', 4215164074);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 36, '', '{"seq":36,"at":8087,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 4287514721);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 37, 'm6:command-336', '{"seq":37,"at":16400,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":38,"at":16400,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":39,"at":16400,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":40,"at":16400,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":17797,"fate":"arrive","until":null}
{"seq":41,"at":16400,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":17700,"fate":"arrive","until":null}
{"seq":42,"at":16400,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":18232,"fate":"arrive","until":null}', 1211358737);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 43, '', '{"seq":43,"at":17700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":null,"fate":"arrive","until":null}', 830558462);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 44, '', '{"seq":44,"at":17797,"type":"diverted","letter":"yhsxyxnkq6vb","copy":1,"due":null,"fate":"arrive","until":null}', 2614767866);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 45, '', '{"seq":45,"at":18232,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}', 1784206216);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 46, 'm4:command-337', '{"seq":46,"at":31500,"type":"sent","letter":{"id":"yy7z96swqcsr","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":47,"at":31500,"type":"sent","letter":{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":48,"at":31500,"type":"sent","letter":{"id":"cc40tv2ymqsp","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":49,"at":31500,"type":"departed","letter":"yy7z96swqcsr","copy":1,"due":33433,"fate":"arrive","until":null}
{"seq":50,"at":31500,"type":"departed","letter":"beakkjw1pva7","copy":1,"due":32725,"fate":"arrive","until":null}
{"seq":51,"at":31500,"type":"departed","letter":"cc40tv2ymqsp","copy":1,"due":32804,"fate":"arrive","until":null}', 430175415);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 52, '', '{"seq":52,"at":32725,"type":"delivered","letter":"beakkjw1pva7","copy":1}', 547207997);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 53, '', '{"seq":53,"at":32804,"type":"delivered","letter":"cc40tv2ymqsp","copy":1}', 809494719);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 54, '', '{"seq":54,"at":33433,"type":"delivered","letter":"yy7z96swqcsr","copy":1}', 1656355858);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 55, 'm5:command-338', '{"seq":55,"at":33600,"type":"answered","by":"A1","re":"yy7z96swqcsr","notebook":{"promised":3,"accepted":null},"reply":{"id":"7m53an79ps4v","from":"A1","to":"P3","n":3,"re":"yy7z96swqcsr","kind":"promise","accepted":null}}
{"seq":56,"at":33600,"type":"departed","letter":"7m53an79ps4v","copy":1,"due":34633,"fate":"arrive","until":null}
{"seq":57,"at":33600,"type":"diverted","letter":"yhsxyxnkq6vb","copy":1,"due":33600,"fate":"arrive","until":null}
{"seq":58,"at":33600,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}', 776768839);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 59, 'm3:command-339', '{"seq":59,"at":33700,"type":"answered","by":"A2","re":"beakkjw1pva7","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5x1rs5g30k9f","from":"A2","to":"P3","n":3,"re":"beakkjw1pva7","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":60,"at":33700,"type":"departed","letter":"5x1rs5g30k9f","copy":1,"due":35597,"fate":"arrive","until":null}
{"seq":61,"at":33700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":33700,"fate":"arrive","until":null}
{"seq":62,"at":33700,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}', 2153737215);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 63, 'm7:command-340', '{"seq":63,"at":33800,"type":"answered","by":"A3","re":"cc40tv2ymqsp","notebook":{"promised":3,"accepted":null},"reply":{"id":"8e91nk2nps0e","from":"A3","to":"P3","n":3,"re":"cc40tv2ymqsp","kind":"promise","accepted":null}}
{"seq":64,"at":33800,"type":"departed","letter":"8e91nk2nps0e","copy":1,"due":34824,"fate":"arrive","until":null}
{"seq":65,"at":33800,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":33800,"fate":"arrive","until":null}
{"seq":66,"at":33800,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":67,"at":33800,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":33800,"fate":"arrive","until":null}
{"seq":68,"at":33800,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}
{"seq":69,"at":33800,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":33800,"fate":"arrive","until":null}
{"seq":70,"at":33800,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 330107666);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 71, '', '{"seq":71,"at":34633,"type":"delivered","letter":"7m53an79ps4v","copy":1}', 826840688);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 72, '', '{"seq":72,"at":34824,"type":"delivered","letter":"8e91nk2nps0e","copy":1}', 1255035815);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 73, 'm5:command-341', '{"seq":73,"at":34900,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":3,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"reject","promised":3}}
{"seq":74,"at":34900,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":36129,"fate":"arrive","until":null}', 2210553295);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 75, 'm5:command-342', '{"seq":75,"at":35000,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"reject","promised":3}}
{"seq":76,"at":35000,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":36285,"fate":"arrive","until":null}', 3498661545);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 77, 'm3:command-343', '{"seq":77,"at":35100,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"reject","promised":3}}
{"seq":78,"at":35100,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":36502,"fate":"arrive","until":null}', 2653781347);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 79, 'm7:command-344', '{"seq":79,"at":35200,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":3,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":3}}
{"seq":80,"at":35200,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":36936,"fate":"arrive","until":null}', 1957739439);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 81, 'm7:command-345', '{"seq":81,"at":35300,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":3,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"reject","promised":3}}
{"seq":82,"at":35300,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":36342,"fate":"arrive","until":null}', 2483727184);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 83, 'm4:command-346', '{"seq":83,"at":35400,"type":"sent","letter":{"id":"26nygqtcy1ce","from":"P3","to":"A1","kind":"accept","n":3,"value":"08:00"}}
{"seq":84,"at":35400,"type":"sent","letter":{"id":"kk25pr667e3k","from":"P3","to":"A2","kind":"accept","n":3,"value":"08:00"}}
{"seq":85,"at":35400,"type":"sent","letter":{"id":"v31nv43p1c3h","from":"P3","to":"A3","kind":"accept","n":3,"value":"08:00"}}
{"seq":86,"at":35400,"type":"departed","letter":"26nygqtcy1ce","copy":1,"due":37261,"fate":"arrive","until":null}
{"seq":87,"at":35400,"type":"departed","letter":"kk25pr667e3k","copy":1,"due":36707,"fate":"arrive","until":null}
{"seq":88,"at":35400,"type":"departed","letter":"v31nv43p1c3h","copy":1,"due":36623,"fate":"arrive","until":null}', 3853854235);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 89, '', '{"seq":89,"at":35597,"type":"diverted","letter":"5x1rs5g30k9f","copy":1,"due":null,"fate":"arrive","until":null}', 726693978);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 98, 'm5:command-347', '{"seq":98,"at":37500,"type":"answered","by":"A1","re":"26nygqtcy1ce","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"sqp8b98s3ts9","from":"A1","to":"P3","n":3,"re":"26nygqtcy1ce","kind":"accepted","value":"08:00"}}
{"seq":99,"at":37500,"type":"departed","letter":"sqp8b98s3ts9","copy":1,"due":39230,"fate":"arrive","until":null}', 1161728296);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 100, 'm7:command-348', '{"seq":100,"at":37600,"type":"answered","by":"A3","re":"v31nv43p1c3h","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"48264br5xezk","from":"A3","to":"P3","n":3,"re":"v31nv43p1c3h","kind":"accepted","value":"08:00"}}
{"seq":101,"at":37600,"type":"departed","letter":"48264br5xezk","copy":1,"due":38606,"fate":"arrive","until":null}', 1185742151);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 102, '', '{"seq":102,"at":38606,"type":"delivered","letter":"48264br5xezk","copy":1}', 938597779);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 103, '', '{"seq":103,"at":39230,"type":"diverted","letter":"sqp8b98s3ts9","copy":1,"due":null,"fate":"arrive","until":null}', 2372992528);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 104, '', '{"seq":104,"at":86936,"type":"diverted","letter":"5x1rs5g30k9f","copy":1,"due":86936,"fate":"arrive","until":null}
{"seq":105,"at":86936,"type":"diverted","letter":"kk25pr667e3k","copy":1,"due":86936,"fate":"arrive","until":null}
{"seq":106,"at":86936,"type":"diverted","letter":"sqp8b98s3ts9","copy":1,"due":86936,"fate":"arrive","until":null}
{"seq":107,"at":86936,"type":"delivered","letter":"5x1rs5g30k9f","copy":1}
{"seq":108,"at":86936,"type":"delivered","letter":"kk25pr667e3k","copy":1}
{"seq":109,"at":86936,"type":"delivered","letter":"sqp8b98s3ts9","copy":1}', 1847389655);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 110, 'm3:command-349', '{"seq":110,"at":87700,"type":"answered","by":"A2","re":"kk25pr667e3k","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"vm6apw7vp1vm","from":"A2","to":"P3","n":3,"re":"kk25pr667e3k","kind":"accepted","value":"08:00"}}
{"seq":111,"at":87700,"type":"departed","letter":"vm6apw7vp1vm","copy":1,"due":89636,"fate":"arrive","until":null}', 2012495810);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 112, 'm4:command-350', '{"seq":112,"at":87800,"type":"claimed","by":"P3","n":3,"value":"08:00","evidence":["48264br5xezk","sqp8b98s3ts9"]}', 3071281963);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 113, 'm4:command-351', '{"seq":113,"at":87900,"type":"sent","letter":{"id":"ted6txke753d","from":"P3","to":"P1","kind":"announce","value":"08:00"}}
{"seq":114,"at":87900,"type":"sent","letter":{"id":"q5thepmfvxyh","from":"P3","to":"P2","kind":"announce","value":"08:00"}}
{"seq":115,"at":87900,"type":"departed","letter":"ted6txke753d","copy":1,"due":89694,"fate":"arrive","until":null}
{"seq":116,"at":87900,"type":"departed","letter":"q5thepmfvxyh","copy":1,"due":89096,"fate":"arrive","until":null}', 1432076849);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 117, 'm4:command-352', '{"seq":117,"at":88000,"type":"ordered","army":3,"by":"P3","value":"08:00"}', 361071629);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 118, '', '{"seq":118,"at":89096,"type":"delivered","letter":"q5thepmfvxyh","copy":1}', 4204019372);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 119, 'm6:command-353', '{"seq":119,"at":89100,"type":"ordered","army":2,"by":"P2","value":"08:00"}', 3623111069);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 120, '', '{"seq":120,"at":89636,"type":"delivered","letter":"vm6apw7vp1vm","copy":1}', 1047701823);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 121, '', '{"seq":121,"at":89694,"type":"delivered","letter":"ted6txke753d","copy":1}', 2996002060);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 122, 'm2:command-354', '{"seq":122,"at":90200,"type":"ordered","army":1,"by":"P1","value":"08:00"}', 494442357);
INSERT INTO three_armies.log VALUES ('session/JpPYRU9snyKp', 123, '', '{"seq":123,"at":91700,"type":"ended"}', 518040805);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 17, '', '{"type":"over","result":{"trick":"delay","winner":"blue","parts":{"hero":["m4"],"few":["m3"]}}}', 1351851492);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 24, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":24,"seat":"P1","decision":"move 3","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A2","n":1,"kind":"promise","accepted":null},{"from":"A3","n":1,"kind":"promise","accepted":null}]}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s3","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":83,"seat":"P3","decision":"move 3","command":{"type":"accept","to":["A1"],"n":3,"value":"08:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":3,"kind":"promise","accepted":null},{"from":"A3","n":3,"kind":"promise","accepted":null}]}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s4","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":20,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":55,"seat":"A1","decision":"answer yy7z96swqcsr","command":{"type":"answer","re":"yy7z96swqcsr","entry":{"promised":3,"accepted":null},"reply":{"id":"7m53an79ps4v","from":"A1","to":"P3","n":3,"re":"yy7z96swqcsr","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"yy7z96swqcsr","from":"P3","to":"A1","kind":"prepare","n":3}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":73,"seat":"A1","decision":"answer yhsxyxnkq6vb","command":{"type":"answer","re":"yhsxyxnkq6vb","entry":{"promised":3,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":75,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":98,"seat":"A1","decision":"answer 26nygqtcy1ce","command":{"type":"answer","re":"26nygqtcy1ce","entry":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"sqp8b98s3ts9","from":"A1","to":"P3","n":3,"re":"26nygqtcy1ce","kind":"accepted","value":"08:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"26nygqtcy1ce","from":"P3","to":"A1","kind":"accept","n":3,"value":"08:00"}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":14,"seat":"A2","decision":"answer hpzt2x6tgen5","command":{"type":"answer","re":"hpzt2x6tgen5","entry":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":34,"seat":"A2","decision":"answer mk0zm0nm06t6","command":{"type":"answer","re":"mk0zm0nm06t6","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}},"practice":true},{"concept":"reporting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":59,"seat":"A2","decision":"answer beakkjw1pva7","command":{"type":"answer","re":"beakkjw1pva7","entry":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5x1rs5g30k9f","from":"A2","to":"P3","n":3,"re":"beakkjw1pva7","kind":"promise","accepted":{"n":1,"value":"06:00"}}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"letters":[]},"letter":{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":77,"seat":"A2","decision":"answer 70y4nqbzzy0k","command":{"type":"answer","re":"70y4nqbzzy0k","entry":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"letters":[]},"letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":110,"seat":"A2","decision":"answer kk25pr667e3k","command":{"type":"answer","re":"kk25pr667e3k","entry":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"vm6apw7vp1vm","from":"A2","to":"P3","n":3,"re":"kk25pr667e3k","kind":"accepted","value":"08:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"letters":[]},"letter":{"id":"kk25pr667e3k","from":"P3","to":"A2","kind":"accept","n":3,"value":"08:00"}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s6","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":17,"seat":"A3","decision":"answer ks4dfn2kw2d2","command":{"type":"answer","re":"ks4dfn2kw2d2","entry":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":63,"seat":"A3","decision":"answer cc40tv2ymqsp","command":{"type":"answer","re":"cc40tv2ymqsp","entry":{"promised":3,"accepted":null},"reply":{"id":"8e91nk2nps0e","from":"A3","to":"P3","n":3,"re":"cc40tv2ymqsp","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"cc40tv2ymqsp","from":"P3","to":"A3","kind":"prepare","n":3}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":79,"seat":"A3","decision":"answer 2rqek3pxv7e0","command":{"type":"answer","re":"2rqek3pxv7e0","entry":{"promised":3,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":81,"seat":"A3","decision":"answer nexthk92tjzc","command":{"type":"answer","re":"nexthk92tjzc","entry":{"promised":3,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":100,"seat":"A3","decision":"answer v31nv43p1c3h","command":{"type":"answer","re":"v31nv43p1c3h","entry":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"48264br5xezk","from":"A3","to":"P3","n":3,"re":"v31nv43p1c3h","kind":"accepted","value":"08:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"v31nv43p1c3h","from":"P3","to":"A3","kind":"accept","n":3,"value":"08:00"}},"practice":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s5"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s3"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s4"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s6"],"activity":"play battles","done":true}
{"type":"marked","session":"JpPYRU9snyKp"}', 4129656479);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 18, 'm2:command-355', '{"type":"readied","member":"m2","on":true}', 3354995359);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 19, 'm3:command-356', '{"type":"readied","member":"m3","on":true}', 281980314);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 20, 'm4:command-357', '{"type":"readied","member":"m4","on":true}', 112548782);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 21, 'm5:command-358', '{"type":"readied","member":"m5","on":true}', 4078106738);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 22, 'm6:command-359', '{"type":"readied","member":"m6","on":true}', 4187723444);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 23, 'm7:command-360', '{"type":"readied","member":"m7","on":true}', 3473398449);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 36, '', '{"type":"placed","student":"s1","place":{"room":"HFRCZG","seat":"A1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"HFRCZG","seat":"P2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"HFRCZG","seat":"A3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"HFRCZG","seat":"P1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"HFRCZG","seat":"A2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"HFRCZG","seat":"P3","role":"player"}}
{"type":"battle-set","room":"HFRCZG","number":2,"after":"JpPYRU9snyKp","step":"battles","earlier":1}', 538122371);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 44, '', '{"type":"observed","scope":{"meeting":1},"who":"s4","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"8GImPlppnDjp","seq":22,"seat":"P1","decision":"move 3","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A2","n":1,"kind":"promise","accepted":null},{"from":"A1","n":1,"kind":"promise","accepted":null}]}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"8GImPlppnDjp","seq":18,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s5","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"8GImPlppnDjp","seq":14,"seat":"A2","decision":"answer hpzt2x6tgen5","command":{"type":"answer","re":"hpzt2x6tgen5","entry":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"8GImPlppnDjp","seq":37,"seat":"A2","decision":"answer mk0zm0nm06t6","command":{"type":"answer","re":"mk0zm0nm06t6","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}},"practice":true}]}
{"type":"marked","session":"8GImPlppnDjp"}', 1559403945);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 24, 'm1:_-4UPzwpxxT9-start', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m3"}
{"type":"stood","member":"m4"}
{"type":"stood","member":"m5"}
{"type":"stood","member":"m6"}
{"type":"stood","member":"m7"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"A3"}
{"type":"sat","member":"m5","seat":"P1"}
{"type":"sat","member":"m6","seat":"A2"}
{"type":"sat","member":"m7","seat":"P3"}
{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true}}
{"type":"in-series","number":2,"keepsBots":true}
{"type":"begun","session":"8GImPlppnDjp"}', 101422261);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 0, '', '{"format":"three-armies.record/1","id":"8GImPlppnDjp","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"09:00","P2":"08:00","P3":"14:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true,"ambush":{"opening":"copied-promise","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"],"trick":"copy","hero":"P3"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m7","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m6","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m4","bot":false}', 138679485);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 43, '', '{"type":"played","room":"HFRCZG","session":"8GImPlppnDjp","at":1767604165000,"scope":{"meeting":1}}', 782937455);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 7, 'm5:command-361', '{"seq":7,"at":1600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":1600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":1600,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":1600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":3277,"fate":"arrive","until":null}
{"seq":11,"at":1600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":2680,"fate":"arrive","until":null}
{"seq":12,"at":1600,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":2747,"fate":"arrive","until":null}', 2908977672);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 13, '', '{"seq":13,"at":2680,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 1109459078);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 14, 'm6:command-362', '{"seq":14,"at":2700,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":15,"at":2700,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":4160,"fate":"arrive","until":null}', 1238466916);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 16, '', '{"seq":16,"at":2747,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":null,"fate":"arrive","until":null}', 1454289273);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 17, '', '{"seq":17,"at":3277,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2309595448);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 18, 'm2:command-363', '{"seq":18,"at":3800,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":19,"at":3800,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":5626,"fate":"arrive","until":null}', 421826147);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 20, '', '{"seq":20,"at":4160,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1410525190);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 21, '', '{"seq":21,"at":5626,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 649755015);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 22, 'm5:command-364', '{"seq":22,"at":5900,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":23,"at":5900,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":24,"at":5900,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":25,"at":5900,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":7814,"fate":"arrive","until":null}
{"seq":26,"at":5900,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":7457,"fate":"arrive","until":null}
{"seq":27,"at":5900,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":7870,"fate":"arrive","until":null}', 658548490);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 28, '', '{"seq":28,"at":7457,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 3275868307);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 29, '', '{"seq":29,"at":7814,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}', 1410941879);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 30, '', '{"seq":30,"at":7870,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}', 2663646363);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 31, 'm3:command-365', '{"seq":31,"at":8000,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":32,"at":8000,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":33,"at":8000,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":34,"at":8000,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":9397,"fate":"arrive","until":null}
{"seq":35,"at":8000,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":9300,"fate":"arrive","until":null}
{"seq":36,"at":8000,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":9832,"fate":"arrive","until":null}', 596220320);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 37, 'm6:command-366', '{"seq":37,"at":8100,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":38,"at":8100,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":9887,"fate":"arrive","until":null}', 2179170023);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 39, '', '{"seq":39,"at":9300,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":null,"fate":"arrive","until":null}', 1353403502);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 40, '', '{"seq":40,"at":9397,"type":"diverted","letter":"yhsxyxnkq6vb","copy":1,"due":null,"fate":"arrive","until":null}', 2351508307);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 41, '', '{"seq":41,"at":9832,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}', 1897054397);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 42, '', '{"seq":42,"at":9887,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2153933921);
INSERT INTO three_armies.log VALUES ('session/8GImPlppnDjp', 43, 'm1:command-367', '{"seq":43,"at":14500,"type":"ended"}', 2442589752);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 39, '', '{"type":"over","result":{"trick":"copy","winner":null,"parts":{}}}', 764059390);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 29, 'm2:command-398', '{"seq":29,"at":3700,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 1636001076);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 48, 'instructor:command-368', '{"type":"activity-closed","activity":"play battles","who":["s1","s2","s3","s4","s5","s6"]}
{"type":"activity-counted","meeting":1,"activity":"play battles","on":true}
{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"HQFVCCZDSDTDDQGHMTWF","at":1767604180100}', 4203588844);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 40, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 44327409);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 51, 'instructor:command-369', '{"type":"discussion-opened","question":{"concept":"reporting","prompt":{"form":"report","n":3},"position":{"armies":3,"seat":"A2","letters":[{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"},{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"},{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}],"votes":[{"n":1,"value":"06:00"}],"notebook":null},"options":[{"id":"report-3-06:00","kind":"report","accepted":{"n":3,"value":"06:00"}},{"id":"report-1-06:00","kind":"report","accepted":{"n":1,"value":"06:00"}},{"id":"report-nothing","kind":"report","accepted":null}],"key":"report-1-06:00","explanation":{"reason":{"code":"last-vote","pair":{"n":1,"value":"06:00"}},"misconceptions":{"report-nothing":"report-nothing","report-3-06:00":"report-promised-number"},"witnesses":null}},"origin":{"session":"JpPYRU9snyKp","seq":58,"at":33600,"seat":"A2","what":"correct","rule":null,"students":["s2"],"similar":false},"film":{"before":["opening",0,"pause"],"after":["move",1,2,3,4,5,"charge"]},"table":[{"n":1,"value":"06:00","officer":"P1","cells":[{"general":"A1","state":"refused","blow":"late"},{"general":"A2","state":"accepted","promise":{"report":null}},{"general":"A3","promise":{"report":null},"state":"refused"}],"blow":"late"},{"n":2,"value":null,"officer":"P2","cells":[{"general":"A1","state":"refused"},{"general":"A2","state":"refused"},{"general":"A3","state":"refused"}]},{"n":3,"value":"08:00","officer":"P3","cells":[{"general":"A1","state":"accepted","promise":{"report":null}},{"general":"A2","state":"accepted"},{"general":"A3","state":"accepted","promise":{"report":null}}],"verdict":"chosen","provers":["P3"]}],"since":1767604180200}
{"type":"shot-shown","shot":null}', 1742859540);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 41, '', '{"type":"withheld","on":true}', 1344862442);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 53, 'instructor:command-370', '{"type":"activity-closed","activity":"vote 1","who":["s1","s2","s3","s4","s5","s6"]}
{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"HQFVCCZDSDTDDQGHMTWF","at":1767604180300}
{"type":"discussion-opened","question":{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}},"origin":null}', 2173320530);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 56, 's1:command-371', '{"type":"discussion-voted","student":"s1","option":"b"}', 1308667571);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 57, 'instructor:command-372', '{"type":"activity-closed","activity":"vote 2","who":["s1","s2","s3","s4","s5","s6"]}
{"type":"participated","scope":{"meeting":1},"activity":"vote 2","who":["s1"],"done":true}
{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"HQFVCCZDSDTDDQGHMTWF","at":1767604180600}', 3191047207);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 42, '', '{"type":"withheld","on":false}', 970023371);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 60, '', '{"type":"arrived","student":"s7","token":"7vnU3fF-e2_thYUGL1D9TJF8nLTpKsGgjpvVhSl5lbA"}', 3249506308);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 61, 's1:command-373', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"f3203d7a73bf183ec596"}', 3285734734);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 62, 's1:command-374', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"f3203d7a73bf183ec596","option":"promise-4-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":8,"concepts":["promising"]}', 643551531);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 65, 's1:command-375', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"f6e58f761d6cb9e45fe1"}', 1036975896);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 66, 's1:command-376', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"f6e58f761d6cb9e45fe1","option":"reject-4-1-07:00"},"ticket":true}]}', 3659682);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 67, 'instructor:command-377', '{"type":"activity-closed","activity":"ticket","who":["s1","s2","s3","s4","s5","s6","s7"]}
{"type":"stepped","step":5,"slide":0,"campaign":true,"roads":"HQFVCCZDSDTDDQGHMTWF","at":1767604181500}', 1033913663);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 69, 'instructor:command-378', '{"type":"activity-counted","meeting":1,"activity":"vote 2","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2","s3","s4","s5","s6"],"activity":"vote 2","done":false}', 252716469);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 71, 'instructor:command-379', '{"type":"activity-counted","meeting":1,"activity":"ticket","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2","s3","s4","s5","s6","s7"],"activity":"ticket","done":false}', 788545132);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 73, 'instructor:command-380', '{"type":"assigned","assignment":1,"task":{"kind":"questions","concepts":["choosing"],"count":3},"uniform":true,"title":null,"until":null,"meeting":1,"required":true,"scheme":2}', 3231546026);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 74, 'instructor:command-381', '{"type":"meeting-prepared","id":"again","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","sets":true},{"kind":"discuss","minutes":null,"id":"discuss"},{"kind":"vote","minutes":null,"id":"vote","question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"ticket","minutes":null,"id":"ticket","concepts":["promising"]},{"kind":"end","minutes":null,"id":"end"}]}', 2509140152);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 75, 'instructor:command-382', '{"type":"dates-set","dates":[{"meeting":"again","section":null,"at":1768248000000,"day":"2026-01-12"}]}', 4114749467);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 76, 'instructor:command-383', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":25,"partial":true},"s3":{"participation":33,"understanding":0,"incomplete":true},"s4":{"participation":33,"understanding":0,"incomplete":true},"s2":{"participation":33,"understanding":0,"incomplete":true},"s6":{"participation":33,"understanding":0,"incomplete":true},"s5":{"participation":33,"understanding":0,"incomplete":true},"s7":{"participation":0,"understanding":0,"incomplete":true}},"steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","sets":true},{"kind":"discuss","minutes":null,"id":"discuss"},{"kind":"vote","minutes":null,"id":"vote","question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"ticket","minutes":null,"id":"ticket","concepts":["promising"]},{"kind":"end","minutes":null,"id":"end"}],"prepared":"again"}
{"type":"recess-set","on":true}', 633314675);
INSERT INTO three_armies.log VALUES ('room/HFRCZG', 43, '', '{"type":"left","member":"m2"}
{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 3050555994);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 78, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"bj49Qq5oStV_u75ZoLdtO3AxpLNY48KoERdlr0_Tu0E","at":1767604182600}', 117270855);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 79, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"6b4f268b6ca85ed9e33d"}', 2213018529);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 80, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"6b4f268b6ca85ed9e33d","option":"time-07:00"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 805315220);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 83, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"2fbf27f3e65c5f56bbb2"}', 2327302339);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 84, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"first-proposal-wins","source":{"kind":"question","topic":"choosing","seed":"2fbf27f3e65c5f56bbb2","option":"time-08:00"}}]}', 1286017696);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 0, '', '{"type":"opened","code":"BKZ7YB","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}
{"type":"joined","member":"m1","token":"Az1zpiUS8cWCr5MQuIWsRoYLIcE_afhM0aET5ej5p_8"}', 3947171905);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 2, 'm1:command-384', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 386037963);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 3, '', '{"type":"joined","member":"m2","token":"PD9NZmgfXCPwNbKbkTj9oWVSGmQvWc9fnVPebgGToog"}', 1866350376);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 4, '', '{"type":"joined","member":"m3","token":"eOCpv1xWt3Og2MhpD8H5A-2rgxOxuKVf2ildPtAALfM"}', 1778718480);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 5, '', '{"type":"joined","member":"m4","token":"fQaVQ8hLa8ntZQxaZ3UOrKhvVzk8r4FgFqCxUlvE8SU"}', 1954419807);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 6, '', '{"type":"joined","member":"m5","token":"EqOtWjUnkOG1L7F18ZlkbnPXIsqxQiZwle8FHJtmA1A"}', 3522506756);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 7, 'm2:command-385', '{"type":"sat","member":"m2","seat":"P1"}', 2528691353);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 8, 'm3:command-387', '{"type":"sat","member":"m3","seat":"A1"}', 3510838716);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 9, 'm4:command-388', '{"type":"sat","member":"m4","seat":"A2"}', 2349055014);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 10, 'm5:command-389', '{"type":"commanded","member":"m5"}', 3454236931);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 11, 'm1:command-390', '{"type":"manned","seat":"P2","bot":true}', 935811709);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 12, 'm1:command-391', '{"type":"begun","session":"QusadmC-bSNL"}', 2169791656);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 0, '', '{"format":"three-armies.record/1","id":"QusadmC-bSNL","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 3468210156);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 5, 'm2:command-392', '{"seq":5,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":8,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}', 3655018463);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 9, '', '{"seq":9,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 1934479015);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 11, 'm3:command-393', '{"seq":11,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 2557653485);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 13, 'm4:command-394', '{"seq":13,"at":1300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1800,"fate":"arrive","until":null}', 3259010027);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 15, '', '{"seq":15,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3104173220);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 16, '', '{"seq":16,"at":1800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1420549149);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 17, 'm2:command-395', '{"seq":17,"at":1900,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1900,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1900,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2400,"fate":"arrive","until":null}
{"seq":20,"at":1900,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 468848011);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 21, '', '{"seq":21,"at":2400,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 1578001140);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 23, 'm3:command-396', '{"seq":23,"at":2500,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2500,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3000,"fate":"arrive","until":null}', 684432424);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 25, '', '{"seq":25,"at":3000,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 3330898258);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 26, 'm4:command-397', '{"seq":26,"at":3100,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3100,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3600,"fate":"arrive","until":null}', 366334968);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 28, '', '{"seq":28,"at":3600,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 1380415995);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 30, 'm2:command-399', '{"seq":30,"at":3800,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3800,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4300,"fate":"arrive","until":null}', 1412429791);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 32, 'm5:command-400', '{"seq":32,"at":3900,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":5300,"fate":"arrive","until":null}', 3749796108);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 33, 'm5:command-401', '{"seq":33,"at":4000,"type":"departed","letter":"e2rbpwwq12cw","copy":2,"due":5800,"fate":"arrive","until":null}', 1738394945);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 34, 'm5:command-402', '{"seq":34,"at":4100,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":null,"fate":"arrive","until":null}', 385439201);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 35, 'm5:command-403', '{"seq":35,"at":4200,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}', 3217971363);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 37, 'm5:command-404', '{"seq":37,"at":4300,"type":"captured","letter":"e2rbpwwq12cw","copy":2}', 551156127);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 38, 'm4:command-405', '{"seq":38,"at":4400,"type":"wrote","by":"A2","notebook":{"promised":1,"accepted":null}}', 4205840532);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 39, 'm2:command-406', '{"seq":39,"at":4500,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 1559772243);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 40, 'm1:command-407', '{"seq":40,"at":4600,"type":"paused"}', 721385732);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 41, 'm1:command-409', '{"seq":41,"at":4600,"type":"resumed"}', 570600916);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 42, 'm1:command-410', '{"seq":42,"at":4700,"type":"dawn","ends":5700}', 2497548713);
INSERT INTO three_armies.log VALUES ('session/QusadmC-bSNL', 43, '', '{"seq":43,"at":5700,"type":"ended"}', 773303824);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 13, '', '{"type":"over"}', 3347318514);
INSERT INTO three_armies.log VALUES ('room/BKZ7YB', 14, 'm1:command-411', '{"type":"released"}', 3458931758);
INSERT INTO three_armies.log VALUES ('room/EK7HEB', 0, '', '{"type":"opened","code":"EK7HEB","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":60000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"v9024qCnVyj4ZYybeVPV8sYJJbYTRAohMLg5U4ZqJ-A"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"NRRMd3KUT3co"}', 627240993);
INSERT INTO three_armies.log VALUES ('session/NRRMd3KUT3co', 0, '', '{"format":"three-armies.record/1","id":"NRRMd3KUT3co","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","parent":{"session":"QusadmC-bSNL","seq":7}}
{"seq":1,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":4,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":5,"at":600,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":600,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":600,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":600,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":600,"type":"paused"}', 629769992);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 0, '', '{"type":"opened","code":"G3S5XN","settings":{"armies":2,"acceptRule":"seed","tent":"separate","wishes":["06:00","07:00"],"level":"guided","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"X_giD-EviXi7H5TR12EKej2rgAaMZIdidVUE2IIQhBM"}', 3107130828);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 2, '', '{"type":"joined","member":"m2","token":"lqk-5-bMCZRdvP655v8Xljdt3MtGNZL3QICZmFzk7UM"}', 577863356);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 3, '', '{"type":"joined","member":"m3","token":"ucCS75TBBywLTBzs7Xv-Sgl5L8mLIZ0Dv7nTTe-UtHY"}', 2810633095);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 4, 'm3:command-412', '{"type":"sat","member":"m3","seat":"P1"}', 2715259344);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 5, 'm3:command-413', '{"type":"stood","member":"m3"}', 1540520114);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 6, 'm3:command-414', '{"type":"left","member":"m3"}', 2798224036);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 7, 'm1:command-415', '{"type":"sat","member":"m1","seat":"P1"}', 4071331721);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 8, 'm2:command-416', '{"type":"sat","member":"m2","seat":"A1"}', 3215200447);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 9, 'm1:command-417', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 2988784787);
INSERT INTO three_armies.log VALUES ('room/G3S5XN', 11, 'm1:command-418', '{"type":"begun","session":"ffBVWkQd69oU"}', 3589715992);
INSERT INTO three_armies.log VALUES ('session/ffBVWkQd69oU', 0, '', '{"format":"three-armies.record/1","id":"ffBVWkQd69oU","armies":2,"acceptRule":"seed","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"guided","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 401558403);
INSERT INTO three_armies.log VALUES ('session/ffBVWkQd69oU', 5, 'm1:command-419', '{"seq":5,"at":200,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":200,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":700,"fate":"arrive","until":null}', 1198803906);
INSERT INTO three_armies.log VALUES ('session/ffBVWkQd69oU', 7, '', '{"seq":7,"at":700,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2705410775);
INSERT INTO three_armies.log VALUES ('session/ffBVWkQd69oU', 8, 'm1:command-421', '{"seq":8,"at":900,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":900,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1400,"fate":"arrive","until":null}', 3972408175);
INSERT INTO three_armies.log VALUES ('session/ffBVWkQd69oU', 10, 'm1:command-422', '{"seq":10,"at":1000,"type":"paused"}', 3215903086);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 0, '', '{"type":"opened","code":"Y38QMA","link":"qF4p9GBNI0emJlUieAoZi7J7W1XPBlJAp3YOxLNCUsY","passphrase":"EfB4lzfPHB8RZ2OiJZ9iXg.nrqy_6m_qZuVbdpD5n_Nhp1uBh4ERAO0TYw06-x9UmI","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1930149370);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 2, '', '{"type":"link-added","link":"StkB7NEqZHLw9hoEIdhBHHKixvxrzvqWPTx9cnlpslo"}', 1149077694);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 3, '', '{"type":"relinked","link":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1555223168);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 4, 'instructor:command-423', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 2846224837);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 5, 'instructor:command-424', '{"type":"kept","days":90}', 3951661652);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 6, '', '{"type":"arrived","student":"s1","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}', 3839773845);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 7, '', '{"type":"arrived","student":"s2","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}', 227913448);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 8, '', '{"type":"arrived","student":"s3","token":"TDAS3O2H1P_AvoKm1J-JdwIdnf468s4upSykf0mDMns"}', 2478573360);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 9, 'instructor:command-425', '{"type":"deleted","who":["s3"]}', 1668369813);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 10, 'instructor:command-426', '{"type":"roomed","room":"X74ZVQ"}
{"type":"placed","student":"s1","place":{"room":"X74ZVQ","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"X74ZVQ","seat":"P2","role":"player"}}', 112665130);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 0, '', '{"type":"opened","code":"X74ZVQ","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"Y38QMA"}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1483568431);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 13, '', '{"type":"enrolled","room":"X74ZVQ","members":{"m2":"s1","m3":"s2"}}', 2128138745);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 2, '', '{"type":"joined","member":"m2","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}
{"type":"joined","member":"m3","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 2618083099);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 14, 'instructor:command-427', '{"type":"placed","student":"s2","place":null,"byHand":true}', 1409722985);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 6, '', '{"type":"left","member":"m3"}', 2738104810);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 15, 'instructor:command-428', '{"type":"placed","student":"s1","place":{"room":"X74ZVQ","seat":"A1","role":"player"},"byHand":true}', 3524943570);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 7, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"A1"}', 2185941365);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 16, 'instructor:command-429', '{"type":"placed","student":"s2","place":{"room":"X74ZVQ","seat":"P1","role":"player"},"byHand":true}', 183446391);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 17, '', '{"type":"enrolled","room":"X74ZVQ","members":{"m4":"s2"}}', 1795144175);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 9, '', '{"type":"joined","member":"m4","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m4","seat":"P1"}', 1135074006);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 18, 'instructor:command-430', '{"type":"placed","student":"s1","place":{"room":"X74ZVQ","seat":"P1","role":"player"},"byHand":true}
{"type":"placed","student":"s2","place":{"room":"X74ZVQ","seat":"A1","role":"player"},"byHand":true}', 2535005552);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 11, '', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m4"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}', 3709708257);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 15, 'm1:command-431', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 1758278099);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 17, 'm1:command-432', '{"type":"begun","session":"qwUGH0X2zlTh"}', 899911530);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 0, '', '{"format":"three-armies.record/1","id":"qwUGH0X2zlTh","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2022693706);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 20, '', '{"type":"played","room":"X74ZVQ","session":"qwUGH0X2zlTh","at":1767604198100,"scope":{"meeting":1}}', 2748580520);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 5, 'm2:command-433', '{"seq":5,"at":400,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":400,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":900,"fate":"arrive","until":null}', 3405492522);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 7, '', '{"seq":7,"at":900,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1118788259);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 8, 'm4:command-434', '{"seq":8,"at":1000,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1000,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1500,"fate":"arrive","until":null}', 3619456700);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 10, 'm2:command-435', '{"seq":10,"at":1100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}
{"seq":11,"at":1100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":1600,"fate":"arrive","until":null}', 2326393477);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 12, '', '{"seq":12,"at":1500,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3774907518);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 13, '', '{"seq":13,"at":1600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 1670820967);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 14, 'm4:command-436', '{"seq":14,"at":1700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}}
{"seq":15,"at":1700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":2200,"fate":"arrive","until":null}', 2869803016);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 21, 'instructor:command-437', '{"type":"frozen","ask":1,"rooms":["X74ZVQ"],"truths":{"X74ZVQ":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":null,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"X74ZVQ":{"session":"qwUGH0X2zlTh","seq":15}}}', 182308885);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 18, '', '{"type":"frozen","still":false}', 2437740390);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 16, '', '{"seq":16,"at":1900,"type":"paused"}', 2904832626);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 22, 's2:command-438', '{"type":"guessed","ask":1,"student":"s2","guess":{"chosen":false,"value":null,"open":true,"known":[]},"grades":{"chosen":"right","value":null,"open":"lucky","known":null}}', 2635355478);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 23, 's1:command-439', '{"type":"guessed","ask":1,"student":"s1","guess":{"chosen":true,"value":"06:00","open":false,"known":["P1"]},"grades":{"chosen":"wrong","value":"wrong","open":"wrong","known":"wrong"}}', 2948631329);
INSERT INTO three_armies.log VALUES ('session/qwUGH0X2zlTh', 17, 'm1:command-440', '{"seq":17,"at":1900,"type":"ended"}', 1082703257);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 19, '', '{"type":"over"}', 1903241846);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 24, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"progress","right":true,"helped":false,"source":{"kind":"move","session":"qwUGH0X2zlTh","seq":10,"seat":"P1","decision":"move 1","command":{"type":"prepare","to":["A1"],"n":3},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"qwUGH0X2zlTh","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"qwUGH0X2zlTh","seq":14,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game qwUGH0X2zlTh","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game qwUGH0X2zlTh","done":true}
{"type":"marked","session":"qwUGH0X2zlTh"}', 1209407996);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 29, 'instructor:command-441', '{"type":"shown","ask":1}', 452917404);
INSERT INTO three_armies.log VALUES ('room/X74ZVQ', 20, '', '{"type":"thawed"}', 3117854573);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 30, 'instructor:command-442', '{"type":"thawed","ask":1}', 2233961981);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 31, 'instructor:command-443', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 1116454987);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 32, 'instructor:command-444', '{"type":"assigned","assignment":1,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}},"own":true,"title":"Week 3","until":null,"required":true}', 2431494966);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 33, 'instructor:command-445', '{"type":"assignment-set","assignment":1,"open":true,"until":1769904000000}', 4090640056);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 34, '', '{"type":"attempted","assignment":1,"person":"p1","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI","room":"S97N35","role":"A1","at":1767604201700}', 615906459);
INSERT INTO three_armies.log VALUES ('room/S97N35', 0, '', '{"type":"opened","code":"S97N35","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"Y38QMA","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 929293745);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 35, '', '{"type":"enrolled","room":"S97N35","members":{"m2":"p1"}}', 4043638122);
INSERT INTO three_armies.log VALUES ('room/S97N35', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"hJ8MEgO_IVcO"}', 2165630424);
INSERT INTO three_armies.log VALUES ('session/hJ8MEgO_IVcO', 0, '', '{"format":"three-armies.record/1","id":"hJ8MEgO_IVcO","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2905633807);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 36, '', '{"type":"played","room":"S97N35","session":"hJ8MEgO_IVcO","at":1767604201700,"lesson":"first-promise","scope":{"assignment":1}}', 3546645554);
INSERT INTO three_armies.log VALUES ('session/hJ8MEgO_IVcO', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 623942086);
INSERT INTO three_armies.log VALUES ('session/hJ8MEgO_IVcO', 8, 'm2:command-447', '{"seq":8,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 3535683825);
INSERT INTO three_armies.log VALUES ('session/hJ8MEgO_IVcO', 10, 'm2:command-448', '{"seq":10,"at":2400,"type":"dawn","ends":2900}', 639809202);
INSERT INTO three_armies.log VALUES ('session/hJ8MEgO_IVcO', 11, '', '{"seq":11,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 4165081175);
INSERT INTO three_armies.log VALUES ('session/hJ8MEgO_IVcO', 12, '', '{"seq":12,"at":2900,"type":"ended"}', 311915845);
INSERT INTO three_armies.log VALUES ('room/S97N35', 9, '', '{"type":"over"}', 4220125393);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 37, '', '{"type":"scored","room":"S97N35","result":{"lasted":2900,"outcome":"undecided","goals":[true,true],"broken":[],"answers":["right"],"acted":true,"ended":1767604204600}}', 4247040361);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 38, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"hJ8MEgO_IVcO","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"hJ8MEgO_IVcO 0","option":"false"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"hJ8MEgO_IVcO"}', 2844946101);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 42, '', '{"type":"attempted","assignment":1,"person":"p2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ","room":"YFKR43","role":"A1","at":1767604204700}', 353631801);
INSERT INTO three_armies.log VALUES ('room/YFKR43', 0, '', '{"type":"opened","code":"YFKR43","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"Y38QMA","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 658360791);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 43, '', '{"type":"enrolled","room":"YFKR43","members":{"m2":"p2"}}', 2768630200);
INSERT INTO three_armies.log VALUES ('room/YFKR43', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"dr4nwD7uNH9m"}', 3481845225);
INSERT INTO three_armies.log VALUES ('session/dr4nwD7uNH9m', 0, '', '{"format":"three-armies.record/1","id":"dr4nwD7uNH9m","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1347057953);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 44, '', '{"type":"played","room":"YFKR43","session":"dr4nwD7uNH9m","at":1767604204700,"lesson":"first-promise","scope":{"assignment":1}}', 547393560);
INSERT INTO three_armies.log VALUES ('session/dr4nwD7uNH9m', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 2017131007);
INSERT INTO three_armies.log VALUES ('session/dr4nwD7uNH9m', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2203971134);
INSERT INTO three_armies.log VALUES ('session/dr4nwD7uNH9m', 8, 'm2:command-449', '{"seq":8,"at":2200,"type":"dawn","ends":2700}', 3283047195);
INSERT INTO three_armies.log VALUES ('session/dr4nwD7uNH9m', 9, '', '{"seq":9,"at":2700,"type":"ended"}', 2948638999);
INSERT INTO three_armies.log VALUES ('room/YFKR43', 8, '', '{"type":"over"}', 1269360252);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 45, '', '{"type":"scored","room":"YFKR43","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767604207400}}', 1737547079);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 46, '', '{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}
{"type":"marked","session":"dr4nwD7uNH9m"}', 1675797144);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 49, '', '{"type":"attempted","assignment":1,"person":"p3","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU","room":"FNS3M7","role":"A1","at":1767604207500}', 1834054392);
INSERT INTO three_armies.log VALUES ('room/FNS3M7', 0, '', '{"type":"opened","code":"FNS3M7","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"Y38QMA","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1704082664);
INSERT INTO three_armies.log VALUES ('room/FNS3M7', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"XtEPGKYEp2bI"}', 2554596264);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 169, 'm5:command-647', '{"seq":169,"at":700,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":700,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":700,"type":"sent","letter":{"id":"3rvpmmjx8hz5","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":700,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":700,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":700,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1814,"fate":"arrive","until":null}
{"seq":175,"at":700,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1746,"fate":"arrive","until":null}
{"seq":176,"at":700,"type":"departed","letter":"3rvpmmjx8hz5","copy":1,"due":1766,"fate":"arrive","until":null}
{"seq":177,"at":700,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":1922,"fate":"arrive","until":null}
{"seq":178,"at":700,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2370,"fate":"arrive","until":null}', 2658044142);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 51, '', '{"type":"played","room":"FNS3M7","session":"XtEPGKYEp2bI","at":1767604207500,"lesson":"first-promise","scope":{"assignment":1}}', 104520652);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 179, '', '{"seq":179,"at":1746,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 1697620728);
INSERT INTO three_armies.log VALUES ('room/FNS3M7', 8, '', '{"type":"over"}', 2882771305);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 52, '', '{"type":"scored","room":"FNS3M7","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767604210200}}', 3230247454);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 53, '', '{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework end","done":false}
{"type":"marked","session":"XtEPGKYEp2bI"}', 2300100725);
INSERT INTO three_armies.log VALUES ('room/FNS3M7', 9, '', '{"type":"cleared"}', 2108632721);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 56, '', '{"type":"erased","session":"XtEPGKYEp2bI"}', 3525556127);
INSERT INTO three_armies.log VALUES ('class/XX838H', 0, '', '{"type":"opened","code":"XX838H","link":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1922939745);
INSERT INTO three_armies.log VALUES ('class/XX838H', 2, '', '{"type":"arrived","student":"s1","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 2799631789);
INSERT INTO three_armies.log VALUES ('class/XX838H', 3, 'instructor:command-451', '{"type":"roomed","room":"4F4V26"}
{"type":"placed","student":"s1","place":{"room":"4F4V26","seat":"P1","role":"player"}}', 3689121018);
INSERT INTO three_armies.log VALUES ('room/4F4V26', 0, '', '{"type":"opened","code":"4F4V26","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"XX838H"}
{"type":"joined","member":"m1","token":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA"}', 3283897558);
INSERT INTO three_armies.log VALUES ('class/XX838H', 5, '', '{"type":"enrolled","room":"4F4V26","members":{"m2":"s1"}}', 2236197258);
INSERT INTO three_armies.log VALUES ('room/4F4V26', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}
{"type":"sat","member":"m2","seat":"P1"}', 1185709092);
INSERT INTO three_armies.log VALUES ('class/XX838H', 6, 'instructor:command-452', '{"type":"round","round":2}
{"type":"placed","student":"s1","place":{"room":"4F4V26","seat":"P2","role":"player"}}', 2206441911);
INSERT INTO three_armies.log VALUES ('room/4F4V26', 4, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"P2"}', 1910061964);
INSERT INTO three_armies.log VALUES ('class/XX838H', 8, 'instructor:command-453', '{"type":"unroomed","room":"4F4V26"}', 241960593);
INSERT INTO three_armies.log VALUES ('room/4F4V26', 6, '', '{"type":"left","member":"m2"}
{"type":"rekeyed","member":"m1","token":""}', 3693836055);
INSERT INTO three_armies.log VALUES ('class/XX838H', 9, 'instructor:command-454', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 3169434425);
INSERT INTO three_armies.log VALUES ('class/XX838H', 10, 'instructor:command-455', '{"type":"lesson-dropped","lesson":"first-promise"}', 2667107581);
INSERT INTO three_armies.log VALUES ('class/XX838H', 11, 'instructor:command-456', '{"type":"assigned","assignment":1,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"guided","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-officer","title":{"en":"One officer","zh":"一个参谋"},"minutes":4,"idea":{"en":"An officer proposes a time in two phases, and each phase needs only a majority of the generals.","zh":"提议进攻时间要分两个阶段，每个阶段只要多数将军答应就够了。"},"before":[{"en":"Officer 1 wants to attack at 06:00, but the generals must accept it.","zh":"参谋1想在 06:00 进攻。要将军们批准才行。"},{"en":"First comes “prepare”: the officer sends a number and asks for promises.","zh":"参谋先送出编号，请将军们承诺。这叫询问（prepare）。"},{"en":"Then comes “accept”: with two promises, the officer sends the time.","zh":"拿到两个承诺，参谋再送出时间。这叫提议（commit）。"}],"after":[{"en":"The prepare letter did two jobs. It asked the generals what they had already accepted (nothing yet), and it got them to promise to refuse lower numbers. Only then did the accept letter ask them to accept a time.","zh":"询问做了两件事：问清将军以前接受过什么（这次什么也没有）；让将军从此拒绝更小的编号。提议才让将军接受进攻时间。"},{"en":"In each phase, two of the three generals were enough. It doesn’t matter if the third is slow or their messenger is captured.","zh":"每个阶段，三个将军里有两个就够了。第三个慢一点，或者信被截获，都不要紧。"}],"seats":["P1","A2"],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"P1":{"en":"Phase 1: tap a number to ask for promises.","zh":"第一阶段：点一个编号，请将军们承诺。"}}},{"do":"accept","by":"P1","reach":["A2","A3"],"say":{"P1":{"en":"Phase 2: the two promises report no earlier time, so you may tap your own to propose it.","zh":"第二阶段：这两个承诺都没有报告以前的时间，所以你可以点自己的时间来提议。"}}},{"do":"claim","by":"P1","say":{"P1":{"en":"A time is chosen once a majority accept it under one number. Count the acceptances, then tap “is chosen”.","zh":"多数将军在同一个编号下接受了某个时间，它就选定了。数一数有几位接受了，再点“已选定”。"}}},{"do":"announce","by":"P1","say":{"P1":{"en":"Only you have the proof, so the other armies depend on your announcement. Your own army needs your order to attack.","zh":"证据只在你手里，别的军队全靠你的通告。你自己的军队，还等着你下令进攻。"}}},{"do":"ask","topic":"majorities"}]},"decisions":[{"by":"P1","act":"claim"},{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"O1","text":{"en":"Send accept letters only after a majority of the generals have promised that same number.","zh":"多数将军承诺了这个编号之后，才能提议。"}},{"cites":"G2","text":{"en":"A general writes the number down before promising it. Anything that isn’t written down is forgotten.","zh":"将军先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"chosen","text":{"en":"A time is chosen the moment a majority of the generals have accepted it under the same number, even if nobody knows it yet.","zh":"多数将军接受了同一个编号和进攻时间，那一刻它就选定了，哪怕还没有人知道。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"required":true}', 3612847580);
INSERT INTO three_armies.log VALUES ('class/XX838H', 12, 'instructor:command-457', '{"type":"assignment-dropped","assignment":1}', 2192527680);
INSERT INTO three_armies.log VALUES ('class/XX838H', 13, 'instructor:command-458', '{"type":"locked","on":true}', 2063570795);
INSERT INTO three_armies.log VALUES ('class/XX838H', 14, 'instructor:command-459', '{"type":"planned","steps":[{"kind":"arrive","minutes":5},{"kind":"end","minutes":5}]}', 3157464136);
INSERT INTO three_armies.log VALUES ('class/XX838H', 15, 'instructor:command-460', '{"type":"stepped","step":1,"at":1767604212000}', 2756215153);
INSERT INTO three_armies.log VALUES ('class/XX838H', 16, 'instructor:command-461', '{"type":"wall-held","scene":"code"}', 1472860138);
INSERT INTO three_armies.log VALUES ('class/XX838H', 17, '', '{"type":"rekeyed","student":"s1","token":"tthrrjkOs10AYsTFZFnv7c2kTAmpeiT49xxgj54G6Cc"}', 863701631);
INSERT INTO three_armies.log VALUES ('class/XX838H', 18, 's1:command-462', '{"type":"withdrew","student":"s1","asks":true}', 3061636235);
INSERT INTO three_armies.log VALUES ('room/RWMS7Q', 0, '', '{"type":"opened","code":"RWMS7Q","settings":{"armies":2,"acceptRule":"textbook","tent":"shared","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"S6vrW1oLcNOIVQhGR14hRPb_8dAP_OxNh4MNxzh13a4"}', 2157079029);
INSERT INTO three_armies.log VALUES ('room/RWMS7Q', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 336905786);
INSERT INTO three_armies.log VALUES ('room/RWMS7Q', 3, 'm1:command-463', '{"type":"paced","speed":2}', 400941853);
INSERT INTO three_armies.log VALUES ('room/RWMS7Q', 4, 'm1:command-464', '{"type":"left","member":"m2","removed":true}', 773405889);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 57, 'instructor:command-465', '{"type":"collecting","on":true}', 1472198276);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 58, 's1:command-467', '{"type":"handed-in","key":"1f088b06d87272146b0d7223","student":"s1","sheet":{"lessons":{"crossing":{"times":2,"best":1,"goals":2}},"mistakes":{"G1":1}}}', 17598607);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 59, '', '{"type":"visited"}', 2603740971);
INSERT INTO three_armies.log VALUES ('class/Y38QMA', 60, '', '{"type":"listed","only":true}', 364484559);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 0, '', '{"type":"opened","code":"Q7P22P","link":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 4279381351);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 2, '', '{"type":"arrived","student":"s1","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}', 2550669418);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 3, 'instructor:command-468', '{"type":"roomed","room":"GJFEJJ"}
{"type":"placed","student":"s1","place":{"room":"GJFEJJ","seat":"P1","role":"player"}}', 3503255273);
INSERT INTO three_armies.log VALUES ('room/GJFEJJ', 0, '', '{"type":"opened","code":"GJFEJJ","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"Q7P22P"}
{"type":"joined","member":"m1","token":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o"}', 2444585244);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 5, '', '{"type":"enrolled","room":"GJFEJJ","members":{"m2":"s1"}}', 3542756784);
INSERT INTO three_armies.log VALUES ('room/GJFEJJ', 2, '', '{"type":"joined","member":"m2","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}
{"type":"sat","member":"m2","seat":"P1"}', 2847251574);
INSERT INTO three_armies.log VALUES ('room/GJFEJJ', 4, 'm1:command-469', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 194845672);
INSERT INTO three_armies.log VALUES ('room/GJFEJJ', 7, 'm1:command-470', '{"type":"begun","session":"_AnHtHWYZChH"}', 2238403328);
INSERT INTO three_armies.log VALUES ('session/_AnHtHWYZChH', 0, '', '{"format":"three-armies.record/1","id":"_AnHtHWYZChH","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1291190624);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 6, '', '{"type":"played","room":"GJFEJJ","session":"_AnHtHWYZChH","at":1767604215200,"scope":{"meeting":1}}', 3709296695);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 7, 'instructor:command-471', '{"type":"frozen","ask":1,"rooms":["GJFEJJ"],"truths":{"GJFEJJ":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":true,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"GJFEJJ":{"session":"_AnHtHWYZChH","seq":4}}}', 2266040734);
INSERT INTO three_armies.log VALUES ('room/GJFEJJ', 8, '', '{"type":"frozen","still":false}', 3517782527);
INSERT INTO three_armies.log VALUES ('session/_AnHtHWYZChH', 5, '', '{"seq":5,"at":100,"type":"paused"}', 1600441150);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 8, 'instructor:command-472', '{"type":"closed","ask":1}', 3095276619);
INSERT INTO three_armies.log VALUES ('room/GJFEJJ', 9, '', '{"type":"thawed"}', 4195428027);
INSERT INTO three_armies.log VALUES ('session/_AnHtHWYZChH', 6, '', '{"seq":6,"at":100,"type":"resumed"}
{"seq":7,"at":100,"type":"dawn","ends":1100}', 4221618175);
INSERT INTO three_armies.log VALUES ('room/BVV829', 0, '', '{"type":"opened","code":"BVV829","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"pM4hP3sU0Cgoh9k-2XusNxit4FIS4U3h_pscethIB2w"}', 4197485749);
INSERT INTO three_armies.log VALUES ('room/BVV829', 2, 'm1:command-473', '{"type":"sat","member":"m1","seat":"P1"}', 1240647539);
INSERT INTO three_armies.log VALUES ('room/BVV829', 3, '', '{"type":"joined","member":"m2","token":"fpvWcZIDPHDeUjj-dWWHxr_Ap-SuY-33LWsyCFOU0r8"}', 2137755875);
INSERT INTO three_armies.log VALUES ('room/BVV829', 4, '', '{"type":"joined","member":"m3","token":"EhuHiRmHRFVeFoJ2VfjY6jPG7cpVWvPAIhmzYtA7NaY"}', 4177736031);
INSERT INTO three_armies.log VALUES ('room/BVV829', 5, '', '{"type":"joined","member":"m4","token":"WBTdpRBYpv_uuTmCyU8G8rCQcGgD21xPLsuWpOB4RtE"}', 3168634196);
INSERT INTO three_armies.log VALUES ('session/_AnHtHWYZChH', 8, '', '{"seq":8,"at":1100,"type":"ended"}', 1497338453);
INSERT INTO three_armies.log VALUES ('room/GJFEJJ', 10, '', '{"type":"over"}', 3755346033);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 9, '', '{"type":"shown","ask":1}', 4142572588);
INSERT INTO three_armies.log VALUES ('class/Q7P22P', 10, '', '{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game _AnHtHWYZChH","done":false,"misses":{"s1":{"seconds":2,"offline":2}}}
{"type":"marked","session":"_AnHtHWYZChH"}', 1883312829);
INSERT INTO three_armies.log VALUES ('room/BVV829', 6, 'm2:command-474', '{"type":"sat","member":"m2","seat":"A1"}', 18988210);
INSERT INTO three_armies.log VALUES ('room/BVV829', 7, 'm3:command-475', '{"type":"sat","member":"m3","seat":"A2","program":true}', 1281324986);
INSERT INTO three_armies.log VALUES ('room/BVV829', 8, 'm4:command-476', '{"type":"commanded","member":"m4"}', 345972509);
INSERT INTO three_armies.log VALUES ('room/BVV829', 9, 'm1:command-477', '{"type":"begun","session":"HdbJz6WHCzxg"}', 3217726770);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"HdbJz6WHCzxg","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false,"program":true}', 2416633372);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 4, 'm1:command-478', '{"seq":4,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare"}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":7,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 2892835536);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 8, '', '{"seq":8,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":9,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 505851706);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 10, 'm2:command-479', '{"seq":10,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"prepared"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":11,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 3490492632);
INSERT INTO three_armies.log VALUES ('session/fqzp25nrwNCU', 11, '', '{"seq":11,"at":1700,"type":"ended"}', 1452137790);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 12, 'm3:command-480', '{"seq":12,"at":1200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"state":"prepared"},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","kind":"yes","re":"hpzt2x6tgen5"}}
{"seq":13,"at":1200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1700,"fate":"arrive","until":null}', 3138929384);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 14, 'm4:command-481', '{"seq":14,"at":1300,"type":"crashed","seat":"A1","due":31300}', 3188888452);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 15, 'm4:command-483', '{"seq":15,"at":1500,"type":"recovered","seat":"A1"}', 187226665);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 16, '', '{"seq":16,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2186957638);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 687161765);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 18, 'm1:command-484', '{"seq":18,"at":2100,"type":"wrote","by":"P1","notebook":{"state":"committed"}}', 2529834277);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 19, 'm1:command-485', '{"seq":19,"at":2200,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"commit"}}
{"seq":20,"at":2200,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"commit"}}
{"seq":21,"at":2200,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2700,"fate":"arrive","until":null}
{"seq":22,"at":2200,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2700,"fate":"arrive","until":null}', 3235479075);
INSERT INTO three_armies.log VALUES ('session/HdbJz6WHCzxg', 23, 'm1:command-486', '{"seq":23,"at":2300,"type":"paused"}', 170549065);
INSERT INTO three_armies.log VALUES ('room/EA7AFN', 0, '', '{"type":"opened","code":"EA7AFN","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[600,1200],"dawn":30000,"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"lesson":{"id":"one-general"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]}}}
{"type":"joined","member":"m1","token":"1M01yyQxPrxdPUDcYMlbjQnLUX0dX107xGCYSmJzI4E"}', 1369248084);
INSERT INTO three_armies.log VALUES ('room/EA7AFN', 2, 'm1:command-487', '{"type":"sat","member":"m1","seat":"A2"}', 2264004946);
INSERT INTO three_armies.log VALUES ('room/EA7AFN', 3, 'm1:command-488', '{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}', 1479643649);
INSERT INTO three_armies.log VALUES ('room/EA7AFN', 8, 'm1:command-489', '{"type":"begun","session":"Hn5iWwTYEUGn"}', 1313504142);
INSERT INTO three_armies.log VALUES ('session/Hn5iWwTYEUGn', 0, '', '{"format":"three-armies.record/1","id":"Hn5iWwTYEUGn","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[600,1200],"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m1","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}}
{"seq":8,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":9,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":10,"at":0,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":11,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":181,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":724,"fate":"arrive","until":null}
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 4084790643);
INSERT INTO three_armies.log VALUES ('session/Hn5iWwTYEUGn', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 1648723169);
INSERT INTO three_armies.log VALUES ('session/Hn5iWwTYEUGn', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 3510843555);
INSERT INTO three_armies.log VALUES ('session/Hn5iWwTYEUGn', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2381770207);
INSERT INTO three_armies.log VALUES ('session/Hn5iWwTYEUGn', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2973229610);
INSERT INTO three_armies.log VALUES ('session/Hn5iWwTYEUGn', 20, 'm1:command-490', '{"seq":20,"at":3200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":3200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":4038,"fate":"arrive","until":null}', 3273947982);
INSERT INTO three_armies.log VALUES ('session/Hn5iWwTYEUGn', 22, 'm1:command-491', '{"seq":22,"at":3300,"type":"paused"}', 636664644);
INSERT INTO three_armies.log VALUES ('room/TE6YDC', 0, '', '{"type":"opened","code":"TE6YDC","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"night":300000,"mission":1,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"TKLHZuUFbNOEfTi1DYu1RqSiHT2janf96TJ_aI8f-Zk"}', 3009229928);
INSERT INTO three_armies.log VALUES ('room/TE6YDC', 2, 'm1:command-492', '{"type":"sat","member":"m1","seat":"P1"}', 292621305);
INSERT INTO three_armies.log VALUES ('room/TE6YDC', 3, 'm1:command-493', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 2849586309);
INSERT INTO three_armies.log VALUES ('room/TE6YDC', 6, 'm1:command-494', '{"type":"begun","session":"h_tZNEaoBdiq"}', 1297937554);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 531743025);
INSERT INTO three_armies.log VALUES ('session/h_tZNEaoBdiq', 0, '', '{"format":"three-armies.record/1","id":"h_tZNEaoBdiq","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"mission":1,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":1000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1734853429);
INSERT INTO three_armies.log VALUES ('session/h_tZNEaoBdiq', 5, 'm1:command-495', '{"seq":5,"at":200,"type":"dawn","ends":700}', 4205543268);
INSERT INTO three_armies.log VALUES ('session/h_tZNEaoBdiq', 6, '', '{"seq":6,"at":700,"type":"ended"}', 781064140);
INSERT INTO three_armies.log VALUES ('room/TE6YDC', 7, '', '{"type":"over"}', 1829475142);
INSERT INTO three_armies.log VALUES ('room/TE6YDC', 8, 'm1:command-496', '{"type":"lingered"}', 1043882158);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 0, '', '{"type":"opened","code":"V23GXW","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]}
{"type":"tickets-graded","from":1}', 660867549);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 3, '', '{"type":"passphrase-set","passphrase":"XvIVA2_GsQzCW27uj73oRw.aj2yPwZ0xm1OrLrHlQrdr9mlFUJgtdcTzN2KDouP9HI"}', 1778593727);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 4, '', '{"type":"visited"}', 3604250729);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 5, '', '{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}', 435084716);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 6, '', '{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 2338885180);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 7, '', '{"type":"visited"}', 2915697290);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 8, 'instructor:command-497', '{"type":"stepped","step":1,"at":1767604225200}', 3321833554);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 9, 'instructor:command-498', '{"type":"slide-shown","slide":2}', 3412595761);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 10, 'instructor:command-499', '{"type":"stepped","step":2,"at":1767604225400}', 1027739332);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 11, 's1:command-500', '{"type":"warmed-up","student":"s1","moves":["s10","d11","d12","s20","d21","d22"]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up","done":true}', 4124959468);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 13, 'instructor:command-501', '{"type":"solution-shown","student":"s1"}', 3983417278);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 14, 'instructor:command-502', '{"type":"roomed","room":"N3F32K"}
{"type":"placed","student":"s1","place":{"room":"N3F32K","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"N3F32K","seat":"P2","role":"player"}}', 1631587269);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 0, '', '{"type":"opened","code":"N3F32K","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"V23GXW"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 36077787);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 17, '', '{"type":"enrolled","room":"N3F32K","members":{"m2":"s1","m3":"s2"}}', 965904538);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 851129437);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 18, 'instructor:command-503', '{"type":"placed","student":"s1","place":null,"byHand":true}', 840223589);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 6, '', '{"type":"left","member":"m2"}', 906055149);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 19, 'instructor:command-504', '{"type":"placed","student":"s2","place":{"room":"N3F32K","seat":"A1","role":"player"},"byHand":true}', 3150265153);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 7, '', '{"type":"stood","member":"m3"}
{"type":"sat","member":"m3","seat":"A1"}', 328823260);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 20, 'instructor:command-505', '{"type":"placed","student":"s1","place":{"room":"N3F32K","seat":"P1","role":"player"},"byHand":true}', 2418844964);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 21, '', '{"type":"enrolled","room":"N3F32K","members":{"m4":"s1"}}', 1497228513);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 9, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 3335042532);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 22, 'instructor:command-506', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up","done":false,"misses":{"s2":{"seconds":1,"offline":0}}}
{"type":"stepped","step":3,"at":1767604226200}', 1112974130);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 11, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"fqzp25nrwNCU"}', 628312982);
INSERT INTO three_armies.log VALUES ('session/fqzp25nrwNCU', 0, '', '{"format":"three-armies.record/1","id":"fqzp25nrwNCU","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1933883067);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 24, '', '{"type":"played","room":"N3F32K","session":"fqzp25nrwNCU","at":1767604226200,"scope":{"meeting":1}}', 3367069399);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 14, 'm4:command-507', '{"type":"aided","member":"m4","aid":{"type":"stopped","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"}},"seq":4}', 3591382205);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 15, 'm4:command-508', '{"type":"aided","member":"m4","aid":{"type":"helped","re":null},"seq":4}', 3416230407);
INSERT INTO three_armies.log VALUES ('session/fqzp25nrwNCU', 5, 'm4:command-509', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}', 3566950784);
INSERT INTO three_armies.log VALUES ('session/fqzp25nrwNCU', 7, '', '{"seq":7,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 628774883);
INSERT INTO three_armies.log VALUES ('session/fqzp25nrwNCU', 8, 'm3:command-510', '{"seq":8,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 1235739170);
INSERT INTO three_armies.log VALUES ('session/fqzp25nrwNCU', 10, '', '{"seq":10,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2787727827);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 25, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"fqzp25nrwNCU","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"fqzp25nrwNCU","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game fqzp25nrwNCU","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game fqzp25nrwNCU","done":true}
{"type":"marked","session":"fqzp25nrwNCU"}', 1318786079);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 30, 'instructor:command-511', '{"type":"stepped","step":4,"at":1767604227900}
{"type":"discussion-opened","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"fqzp25nrwNCU","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false},"since":1767604227900}', 4223888252);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 32, 's1:command-512', '{"type":"discussion-voted","student":"s1","option":"count-1"}', 1439058514);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 33, 's2:command-513', '{"type":"discussion-voted","student":"s2","option":"count-0"}', 536788794);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 34, 'instructor:command-514', '{"type":"discussion-advanced","stage":"talk"}', 1673204008);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 35, 'instructor:command-515', '{"type":"discussion-advanced","stage":"second-vote"}', 3548020426);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 36, 's2:command-516', '{"type":"discussion-voted","student":"s2","option":"count-1"}', 1795051731);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 37, 'instructor:command-517', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"vote 1","done":false}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2"],"done":true}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}}]}', 3614430626);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 41, 'instructor:command-518', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"fqzp25nrwNCU","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"since":1767604230300}', 565896886);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 42, 'instructor:command-519', '{"type":"stepped","step":5,"at":1767604230400}', 1719143472);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 43, 's1:command-520', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"944776e297a7689b7878"}', 1660415403);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 44, 's1:command-521', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":5}', 3816740294);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 47, 's1:command-522', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"6e36fdf4e9f8e312bc1c"}', 2791234175);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 48, 's1:command-523', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"6e36fdf4e9f8e312bc1c","option":"notebook-7-7-09:00"},"ticket":true}]}', 4206932561);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 49, 's1:command-524', '{"type":"posed","quiz":"ticket-1-s1","concept":"choosing","seed":"3155b901705a4227e5fa"}', 917897637);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 50, 's1:command-525', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"own-value","source":{"kind":"question","topic":"choosing","seed":"3155b901705a4227e5fa","option":"any-time"},"ticket":true}]}', 3913148598);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 51, 's2:command-526', '{"type":"posed","quiz":"ticket-1-s2","concept":"promising","seed":"95ec31cd7db35012cfed"}', 371084445);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 52, 's2:command-527', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"95ec31cd7db35012cfed","option":"reject-2-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 774987361);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 54, 's2:command-528', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"1c9fd29eab0726ed232e"}', 4145098857);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 55, 's2:command-529', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"},"ticket":true}]}', 3992177697);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 56, 'instructor:command-530', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"ticket","done":false}
{"type":"stepped","step":6,"at":1767604232000}', 443906600);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 4177468795);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 58, 'instructor:command-531', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"incomplete":true},"s2":{"participation":75,"understanding":0,"incomplete":true}},"steps":[{"kind":"arrive","minutes":1},{"kind":"warm-up","minutes":2},{"kind":"missions","minutes":10},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":1}]}', 2832749227);
INSERT INTO three_armies.log VALUES ('room/N3F32K', 17, '', '{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"rekeyed","member":"m1","token":""}', 643576214);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 59, 'instructor:command-532', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}]}', 3348332708);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 61, 'instructor:command-533', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 3494629750);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 62, '', '{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}', 1296869166);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 63, '', '{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 3266681857);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 64, 'instructor:command-534', '{"type":"roomed","room":"FK2Y6J"}
{"type":"placed","student":"s1","place":{"room":"FK2Y6J","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"FK2Y6J","seat":"A1","role":"player"}}', 4092879972);
INSERT INTO three_armies.log VALUES ('room/FK2Y6J', 0, '', '{"type":"opened","code":"FK2Y6J","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"V23GXW"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1709602142);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 67, '', '{"type":"enrolled","room":"FK2Y6J","members":{"m2":"s1","m3":"s2"}}', 675950476);
INSERT INTO three_armies.log VALUES ('room/FK2Y6J', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}', 1596926670);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 68, 'instructor:command-535', '{"type":"placed","student":"s1","place":null,"byHand":true}', 3591525104);
INSERT INTO three_armies.log VALUES ('room/FK2Y6J', 6, '', '{"type":"left","member":"m2"}', 3136202854);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 69, 'instructor:command-536', '{"type":"placed","student":"s2","place":{"room":"FK2Y6J","seat":"A1","role":"player"},"byHand":true}', 2019401387);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 70, 'instructor:command-537', '{"type":"placed","student":"s1","place":{"room":"FK2Y6J","seat":"P1","role":"player"},"byHand":true}', 4043842168);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 71, '', '{"type":"enrolled","room":"FK2Y6J","members":{"m4":"s1"}}', 1879061882);
INSERT INTO three_armies.log VALUES ('room/FK2Y6J', 7, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 4088557003);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 72, 'instructor:command-538', '{"type":"stepped","step":1,"at":1767604233100}', 3588473903);
INSERT INTO three_armies.log VALUES ('room/FK2Y6J', 9, 'm1:round-2-fill m1:round-2-start', '{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"BLcLu-j9hvHm"}', 1960860891);
INSERT INTO three_armies.log VALUES ('session/BLcLu-j9hvHm', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"BLcLu-j9hvHm","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 312867685);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 73, '', '{"type":"played","room":"FK2Y6J","session":"BLcLu-j9hvHm","at":1767604233100,"scope":{"meeting":2}}', 2375174043);
INSERT INTO three_armies.log VALUES ('session/BLcLu-j9hvHm', 4, 'm4:command-539', '{"seq":4,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 3622594804);
INSERT INTO three_armies.log VALUES ('session/BLcLu-j9hvHm', 6, '', '{"seq":6,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 145679215);
INSERT INTO three_armies.log VALUES ('session/BLcLu-j9hvHm', 7, 'm3:command-540', '{"seq":7,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"working"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":8,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 1222000829);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 74, 'instructor:command-541', '{"type":"stepped","step":2,"at":1767604234100}', 3170835433);
INSERT INTO three_armies.log VALUES ('session/BLcLu-j9hvHm', 9, '', '{"seq":9,"at":1000,"type":"dawn","ends":2000}', 2849181247);
INSERT INTO three_armies.log VALUES ('session/BLcLu-j9hvHm', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1846546528);
INSERT INTO three_armies.log VALUES ('session/BLcLu-j9hvHm', 11, '', '{"seq":11,"at":2000,"type":"ended"}', 897000705);
INSERT INTO three_armies.log VALUES ('room/FK2Y6J', 11, '', '{"type":"over"}', 3005630232);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 75, '', '{"type":"observed","scope":{"meeting":2},"who":"s2","evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"BLcLu-j9hvHm","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"held":{"armies":2,"notebook":{"state":"working"},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}]}
{"type":"participated","scope":{"meeting":2},"who":["s1"],"activity":"game BLcLu-j9hvHm","done":true}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"game BLcLu-j9hvHm","done":true}
{"type":"marked","session":"BLcLu-j9hvHm"}', 3632300717);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 79, 'instructor:command-542', '{"type":"graded-by","mark":"participation"}', 1221976734);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 80, 'instructor:command-543', '{"type":"assigned","assignment":1,"task":{"kind":"questions","concepts":["choosing"],"count":2},"uniform":true,"title":null,"until":null,"required":true}', 3174652045);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 81, 'instructor:command-544', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":null,"until":null,"required":true}', 811237610);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 3042769799);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 82, 'instructor:command-545', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 653850104);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 83, 'instructor:command-546', '{"type":"assigned","assignment":3,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null,"required":true}', 1438402056);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 84, 'instructor:command-547', '{"type":"assigned","assignment":4,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general who promises a number must refuse every lower one.","zh":"将军承诺了一个编号，从此就要拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own letters, and remember only what you write in your notebook.","zh":"你只看得到送到手里的信，只记得住写进记录本的事。"},{"en":"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.","zh":"询问信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"A promise rules out lower numbers, but not higher ones.","zh":"承诺只挡住更小的编号，不挡更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"required":true}', 967174818);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 85, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767604236300}', 3327278830);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 86, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767604236400}', 1357664862);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 87, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"1bd87b5531b4ef543aa8"}', 1540529197);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 88, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"1bd87b5531b4ef543aa8","option":"time-04:00"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 580249151);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 91, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"6e871e359140a5cc79d0"}', 410243094);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 92, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 3008956863);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 95, '', '{"type":"attempted","assignment":3,"person":"p1","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs","room":"DWBP76","role":"A1","at":1767604236900}', 2850582073);
INSERT INTO three_armies.log VALUES ('room/DWBP76', 0, '', '{"type":"opened","code":"DWBP76","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"V23GXW","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1475333605);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 96, '', '{"type":"enrolled","room":"DWBP76","members":{"m2":"p1"}}', 1523630586);
INSERT INTO three_armies.log VALUES ('room/DWBP76', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"YdYcVK9wLv0c"}', 322601307);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 0, '', '{"format":"three-armies.record/1","id":"YdYcVK9wLv0c","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 1483990514);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 97, '', '{"type":"played","room":"DWBP76","session":"YdYcVK9wLv0c","at":1767604236900,"lesson":"first-scene","scope":{"assignment":3}}', 987302845);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 15, 'm2:command-548', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 1633679732);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 3733312690);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 20, 'm2:command-549', '{"seq":20,"at":2300,"type":"chose","seat":"A1","step":1,"option":"yes"}
{"seq":21,"at":2300,"type":"stepped","step":2,"say":{}}
{"seq":22,"at":2300,"type":"crashed","seat":"A2"}
{"seq":23,"at":2300,"type":"stepped","step":3,"say":{}}
{"seq":24,"at":2300,"type":"recovered","seat":"A2"}
{"seq":25,"at":2300,"type":"stepped","step":4,"say":{}}
{"seq":26,"at":2300,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":27,"at":2300,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":28,"at":2300,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2800,"fate":"arrive","until":null}
{"seq":29,"at":2300,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 944348149);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 30, '', '{"seq":30,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}
{"seq":31,"at":2400,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":32,"at":2400,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":2500,"fate":"arrive","until":null}', 1122617133);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 33, '', '{"seq":33,"at":2500,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2147207741);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 34, '', '{"seq":34,"at":2800,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 817981596);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 35, 'm2:command-550', '{"seq":35,"at":3400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":36,"at":3400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3900,"fate":"arrive","until":null}', 3277840968);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 37, '', '{"seq":37,"at":3900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}
{"seq":38,"at":3900,"type":"stepped","step":5,"say":{}}
{"seq":39,"at":3900,"type":"cued","seat":"A1","cue":{"step":5,"task":"ask","topic":"is-chosen"}}', 3497715688);
INSERT INTO three_armies.log VALUES ('session/YdYcVK9wLv0c', 40, 'm2:command-551', '{"seq":40,"at":4500,"type":"chose","seat":"A1","step":5,"option":"cannot-tell"}
{"seq":41,"at":4500,"type":"ended"}', 3575020211);
INSERT INTO three_armies.log VALUES ('room/DWBP76', 8, '', '{"type":"over"}', 2059575492);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 98, '', '{"type":"scored","room":"DWBP76","result":{"lasted":4500,"outcome":"consensus","goals":[true,true,false],"broken":[],"answers":["right","wrong"],"acted":true,"ended":1767604241400}}', 993352059);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 99, '', '{"type":"observed","scope":{"assignment":3},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"YdYcVK9wLv0c","seq":15,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"YdYcVK9wLv0c 1","option":null}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"YdYcVK9wLv0c 1","option":"yes"}},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"YdYcVK9wLv0c","seq":35,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"YdYcVK9wLv0c 5","option":null}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"YdYcVK9wLv0c 5","option":"cannot-tell"}}]}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"YdYcVK9wLv0c"}', 2284521421);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 103, '', '{"type":"attempted","assignment":3,"person":"p2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI","room":"HA2B34","role":"A1","at":1767604243000}', 2931676463);
INSERT INTO three_armies.log VALUES ('room/HA2B34', 0, '', '{"type":"opened","code":"HA2B34","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"V23GXW","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1096825446);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 104, '', '{"type":"enrolled","room":"HA2B34","members":{"m2":"p2"}}', 640721698);
INSERT INTO three_armies.log VALUES ('room/HA2B34', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"kQtakXlMGtO3"}', 1517494283);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 81, 's2:command-602', '{"type":"posed","quiz":"ticket-1-s2","concept":"choosing","seed":"80f1865b29ad09ad20f2"}', 4003556098);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 87, 's3:command-608', '{"type":"posed","quiz":"ticket-1-s3","concept":"promising","seed":"bc8e683b00778aa0eecf"}', 81718061);
INSERT INTO three_armies.log VALUES ('session/kQtakXlMGtO3', 0, '', '{"format":"three-armies.record/1","id":"kQtakXlMGtO3","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 1648674377);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 105, '', '{"type":"played","room":"HA2B34","session":"kQtakXlMGtO3","at":1767604243000,"lesson":"first-scene","scope":{"assignment":3}}', 3682327543);
INSERT INTO three_armies.log VALUES ('session/kQtakXlMGtO3', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 1686214334);
INSERT INTO three_armies.log VALUES ('session/kQtakXlMGtO3', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1130101022);
INSERT INTO three_armies.log VALUES ('session/kQtakXlMGtO3', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2752849236);
INSERT INTO three_armies.log VALUES ('session/kQtakXlMGtO3', 15, 'm2:command-552', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 3086098745);
INSERT INTO three_armies.log VALUES ('session/kQtakXlMGtO3', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 1619806360);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 106, '', '{"type":"attempted","assignment":4,"person":"p1","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms","room":"DDJ25Q","role":"A2","at":1767604245400}', 1004244823);
INSERT INTO three_armies.log VALUES ('room/DDJ25Q', 0, '', '{"type":"opened","code":"DDJ25Q","settings":{"armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"lesson":{"id":"one-general"}},"class":"V23GXW","attempt":4}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 2056589436);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 107, '', '{"type":"enrolled","room":"DDJ25Q","members":{"m2":"p1"}}', 721021339);
INSERT INTO three_armies.log VALUES ('room/DDJ25Q', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"nIJOfLu6bFsn"}', 596075554);
INSERT INTO three_armies.log VALUES ('session/nIJOfLu6bFsn', 0, '', '{"format":"three-armies.record/1","id":"nIJOfLu6bFsn","armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}}
{"seq":8,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":9,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":10,"at":0,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":11,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":181,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":724,"fate":"arrive","until":null}
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 1451024061);
INSERT INTO three_armies.log VALUES ('class/V23GXW', 108, '', '{"type":"played","room":"DDJ25Q","session":"nIJOfLu6bFsn","at":1767604245400,"lesson":"one-general","scope":{"assignment":4}}', 4293977423);
INSERT INTO three_armies.log VALUES ('session/nIJOfLu6bFsn', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 3857725868);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 82, 's2:command-603', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"80f1865b29ad09ad20f2","option":"time-04:00"},"ticket":true}]}', 2049016805);
INSERT INTO three_armies.log VALUES ('session/nIJOfLu6bFsn', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 2410029945);
INSERT INTO three_armies.log VALUES ('session/nIJOfLu6bFsn', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2233230671);
INSERT INTO three_armies.log VALUES ('session/nIJOfLu6bFsn', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3118295738);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 0, '', '{"type":"opened","code":"7N7P78","link":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc","passphrase":"U_plE8VekWV1CT1E2Uryzw.sTscFJbnGXRxfWqkRDRzfOAS2xHwnf6ceARWgDgK_Ro","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 3825214813);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 2, 'instructor:command-553', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 135348394);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 3, 'instructor:command-554', '{"type":"planned","steps":[{"kind":"arrive","minutes":4,"id":"0"},{"kind":"play","minutes":10,"lesson":null,"id":"2"},{"kind":"discuss","minutes":7,"id":"4"},{"kind":"play","minutes":9,"lesson":"all-at-once","id":"5"},{"kind":"discuss","minutes":8,"id":"7"},{"kind":"end","minutes":4,"id":"8"}],"step":0}
{"type":"planned","steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"brief","minutes":3,"id":"brief","slideNotes":{"problem":"Begin with the two generals."}},{"kind":"slides","minutes":5,"id":"own","title":"Quorums","notes":"Go slowly.","slides":["# Quorums","- 多数派"]},{"kind":"vote","minutes":2,"id":"vote","question":{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"}},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket","questions":[{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"},{"text":"突袭之后还剩下什么？","options":["记录本","什么都没有"],"answer":1}]},{"kind":"end","minutes":null,"id":"end"}],"step":0,"slide":0}', 1041218545);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 5, '', '{"type":"visited"}', 107314449);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 6, '', '{"type":"visited"}', 2105278450);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 7, '', '{"type":"visited"}', 3802233964);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 8, '', '{"type":"arrived","student":"s1","token":"qDymI8JOGGAZOQ4x9Cs19tvixJzjAAXejCBx6StLHWc"}
{"type":"went-home","students":["s1"]}', 47456110);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 10, '', '{"type":"arrived","student":"s2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}', 3812712851);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 11, '', '{"type":"arrived","student":"s3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}', 3938139335);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 12, '', '{"type":"arrived","student":"s1","token":"qDymI8JOGGAZOQ4x9Cs19tvixJzjAAXejCBx6StLHWc"}', 1276546165);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 13, 'instructor:command-555', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604250900}', 1768633393);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 15, 'instructor:command-556', '{"type":"slide-shown","slide":2,"beat":1}', 310220610);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 16, 'instructor:command-557', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604251100}', 249841192);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 17, 'instructor:command-558', '{"type":"slide-shown","slide":1}', 3887150337);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 18, 'instructor:command-559', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604251300}
{"type":"discussion-opened","question":{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},"origin":null}', 991952277);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 20, 's1:command-560', '{"type":"discussion-voted","student":"s1","option":"b"}', 26287903);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 21, 's2:command-561', '{"type":"discussion-voted","student":"s2","option":"a"}', 952112769);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 22, 'instructor:command-562', '{"type":"discussion-advanced","stage":"talk"}', 2073233848);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 23, 'instructor:command-563', '{"type":"discussion-advanced","stage":"first-vote"}', 1826435405);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 24, 'instructor:command-564', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"activity-closed","activity":"vote 1","who":["s2","s3","s1"]}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2"],"done":true}
{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"vote","discussion":1,"option":"b"}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"vote","discussion":1,"option":"a"}}]}', 3296886268);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 29, 'instructor:command-565', '{"type":"roomed","room":"YZMKE4"}
{"type":"placed","student":"s2","place":{"room":"YZMKE4","seat":"P1","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"YZMKE4","seat":"P2","role":"player"}}
{"type":"placed","student":"s1","place":{"room":"YZMKE4","seat":"A1","role":"player"}}', 1147765963);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 83, 's2:command-604', '{"type":"posed","quiz":"ticket-1-s2","concept":"majorities","seed":"03d9146d1608d0756fff"}', 1146470748);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 180, '', '{"seq":180,"at":1766,"type":"delivered","letter":"3rvpmmjx8hz5","copy":1}', 886509323);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 0, '', '{"type":"opened","code":"YZMKE4","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"7N7P78"}
{"type":"joined","member":"m1","token":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc"}', 255766367);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 33, '', '{"type":"enrolled","room":"YZMKE4","members":{"m2":"s2","m3":"s3","m4":"s1"}}', 2498908205);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 2, '', '{"type":"joined","member":"m2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"joined","member":"m3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"joined","member":"m4","token":"qDymI8JOGGAZOQ4x9Cs19tvixJzjAAXejCBx6StLHWc"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"A1"}', 2370868254);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 34, 'instructor:command-566', '{"type":"placed","student":"s1","place":null,"byHand":true}', 379517507);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 8, '', '{"type":"left","member":"m4"}', 1510567378);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 35, 'instructor:command-567', '{"type":"placed","student":"s2","place":null,"byHand":true}', 1978741419);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 9, '', '{"type":"left","member":"m2"}', 2942178506);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 36, 'instructor:command-568', '{"type":"placed","student":"s3","place":null,"byHand":true}', 1427026036);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 10, '', '{"type":"left","member":"m3"}', 2439194989);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 37, 'instructor:command-569', '{"type":"placed","student":"s1","place":{"room":"YZMKE4","seat":"P1","role":"player"},"byHand":true}', 402118391);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 38, '', '{"type":"enrolled","room":"YZMKE4","members":{"m5":"s1"}}', 3374439244);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 11, '', '{"type":"joined","member":"m5","token":"qDymI8JOGGAZOQ4x9Cs19tvixJzjAAXejCBx6StLHWc"}
{"type":"sat","member":"m5","seat":"P1"}', 2941291001);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 39, 'instructor:command-570', '{"type":"placed","student":"s2","place":{"room":"YZMKE4","seat":"A1","role":"player"},"byHand":true}', 1185129486);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 40, '', '{"type":"enrolled","room":"YZMKE4","members":{"m6":"s2"}}', 2820916902);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 13, '', '{"type":"joined","member":"m6","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"sat","member":"m6","seat":"A1"}', 2124186238);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 41, 'instructor:command-571', '{"type":"placed","student":"s3","place":{"room":"YZMKE4","seat":"A2","role":"player"},"byHand":true}', 4054975295);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 42, '', '{"type":"enrolled","room":"YZMKE4","members":{"m7":"s3"}}', 1228058335);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 15, '', '{"type":"joined","member":"m7","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"sat","member":"m7","seat":"A2"}', 2606545002);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 43, 'instructor:command-572', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604252700}', 1993737973);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 17, '', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 3946992439);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 18, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"begun","session":"TS6MkTmR_jN9"}', 108128598);
INSERT INTO three_armies.log VALUES ('session/TS6MkTmR_jN9', 0, '', '{"format":"three-armies.record/1","id":"TS6MkTmR_jN9","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m6","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m7","bot":false}', 3922000557);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 45, '', '{"type":"played","room":"YZMKE4","session":"TS6MkTmR_jN9","at":1767604252700,"scope":{"meeting":1}}', 1668609315);
INSERT INTO three_armies.log VALUES ('session/TS6MkTmR_jN9', 5, 'm5:command-573', '{"seq":5,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 3555202190);
INSERT INTO three_armies.log VALUES ('session/TS6MkTmR_jN9', 7, '', '{"seq":7,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1387791603);
INSERT INTO three_armies.log VALUES ('session/TS6MkTmR_jN9', 8, 'm6:command-574', '{"seq":8,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 2950772602);
INSERT INTO three_armies.log VALUES ('session/TS6MkTmR_jN9', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3092880885);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 46, 'instructor:command-575', '{"type":"stepped","step":5,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604254200}', 3821150263);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 20, '', '{"type":"over"}', 2764752956);
INSERT INTO three_armies.log VALUES ('session/TS6MkTmR_jN9', 11, '', '{"seq":11,"at":1500,"type":"ended"}', 1987184873);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 47, '', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"TS6MkTmR_jN9","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game TS6MkTmR_jN9","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game TS6MkTmR_jN9","done":true}
{"type":"activity-counted","meeting":1,"activity":"game","on":true}
{"type":"marked","session":"TS6MkTmR_jN9"}', 2197824305);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 84, 's2:command-605', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"03d9146d1608d0756fff","option":"count-1"},"ticket":true}]}', 4220344380);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 85, 's2:command-606', '{"type":"posed","quiz":"ticket-1-s2","concept":"reporting","seed":"a4cbd9dbc9601786f580"}', 3816027663);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 86, 's2:command-607', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"reporting","right":false,"helped":false,"misconception":"report-nothing","source":{"kind":"question","topic":"reporting","seed":"a4cbd9dbc9601786f580","option":"report-nothing"},"ticket":true}]}', 3943665885);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 52, 'instructor:command-577', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"TS6MkTmR_jN9","seq":7,"at":800,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"film":{"before":["opening","pause"],"after":[1,"charge"]},"table":[{"n":1,"value":null,"officer":"P1","cells":[{"general":"A1","state":"promised","promise":{"report":null},"broke":"G2"},{"general":"A2","state":"unasked"}]}],"since":1767604256000}', 956397479);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 53, 'instructor:command-578', '{"type":"shot-shown","shot":null,"since":1767604256100}', 1838958979);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 54, 'instructor:command-579', '{"type":"activity-closed","activity":"vote 2","who":["s2","s3","s1"]}
{"type":"stepped","step":7,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604256200}', 2822826679);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 56, 's1:command-580', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"447a26c06a0fd5c46f4b"}', 2382680032);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 57, 's1:command-581', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"447a26c06a0fd5c46f4b","option":"reject-3-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":9,"questions":[{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},{"concept":null,"text":"突袭之后还剩下什么？","options":[{"id":"a","text":"记录本"},{"id":"b","text":"什么都没有"}],"key":"b","explanation":{"text":"","misconceptions":{}}}]}', 3266949564);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 60, 's1:command-582', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"e5a1b3da9b13e11c6833"}', 546623335);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 61, 's1:command-583', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"e5a1b3da9b13e11c6833","option":"notebook-3-5-05:00"},"ticket":true}]}', 3054793761);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 62, 's1:command-584', '{"type":"posed","quiz":"ticket-1-s1","concept":"choosing","seed":"b0a95ceb1e25ee1002f1"}', 3302972595);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 63, 's1:command-585', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"b0a95ceb1e25ee1002f1","option":"no-time"},"ticket":true}]}', 1524516468);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 64, 's1:command-586', '{"type":"posed","quiz":"ticket-1-s1","concept":"majorities","seed":"e8b6fc6436459f4b3b98"}', 295567414);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 65, 's1:command-587', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"e8b6fc6436459f4b3b98","option":"count-1"},"ticket":true}]}', 3114826085);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 66, 's1:command-588', '{"type":"posed","quiz":"ticket-1-s1","concept":"reporting","seed":"eae365c691bd5075a430"}', 2180218584);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 67, 's1:command-589', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"reporting","right":false,"helped":false,"misconception":"report-unaccepted","source":{"kind":"question","topic":"reporting","seed":"eae365c691bd5075a430","option":"report-4-04:00"},"ticket":true}]}', 1345814293);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 68, 's1:command-590', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"400ee587fe29749c17dc"}', 4291552840);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 69, 's1:command-591', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"400ee587fe29749c17dc","option":"reject-6-3-06:00"},"ticket":true}]}', 256869511);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 70, 's1:command-592', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"93fa455c08ab905f270f"}', 1371845209);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 71, 's1:command-593', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"93fa455c08ab905f270f","option":"notebook-2-3-07:00"},"ticket":true}]}', 946462508);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 72, 's1:command-594', '{"type":"posed","quiz":"ticket-1-s1","own":0}', 415637320);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 73, 's1:command-595', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"own","index":0,"option":"b"},"ticket":true}]}', 1290519955);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 74, 's1:command-596', '{"type":"posed","quiz":"ticket-1-s1","own":1}', 3516233057);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 75, 's1:command-597', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":1,"option":"b"},"ticket":true}]}', 2167873028);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 76, 's2:command-598', '{"type":"posed","quiz":"ticket-1-s2","concept":"promising","seed":"86bcbcdf6a545c99efb5"}', 1849743254);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 77, 's2:command-599', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"86bcbcdf6a545c99efb5","option":"reject-2-1-07:00"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 1930950305);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 79, 's2:command-600', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"0849c2c38f9bcf636c12"}', 2198389681);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 80, 's2:command-601', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"0849c2c38f9bcf636c12","option":"accepted-4-4-06:00"},"ticket":true}]}', 1734515598);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 88, 's3:command-609', '{"type":"observed","scope":{"meeting":1},"who":"s3","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"bc8e683b00778aa0eecf","option":"prepare-8"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s3"],"activity":"ticket","done":true}', 4082339164);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 90, 'instructor:command-610', '{"type":"activity-closed","activity":"ticket","who":["s2","s3","s1"]}
{"type":"stepped","step":8,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604261100}', 1364088550);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 92, 'instructor:command-611', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":26},"s2":{"participation":100,"understanding":0,"ungraded":true},"s3":{"participation":100,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket"},{"kind":"end","minutes":null,"id":"end"}]}', 888328913);
INSERT INTO three_armies.log VALUES ('room/YZMKE4', 21, '', '{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 3109179503);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 93, 'instructor:command-612', '{"type":"key-corrected","question":1,"key":"a","meeting":1,"author":{"by":"owner","at":1767604261300},"understanding":{"s1":11,"s2":0,"s3":0}}', 526949321);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 94, 'instructor:command-613', '{"type":"key-corrected","question":0,"key":"c","keep":true,"meeting":1,"author":{"by":"owner","at":1767604261400},"understanding":{"s1":11,"s2":0,"s3":0}}', 1499903994);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 95, 'instructor:command-614', '{"type":"assigned","assignment":1,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"Puzzles","until":1767643200000,"required":true}', 3388167302);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 96, 'instructor:command-615', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"For Zoe","until":null,"records":["r1"],"required":true}', 1608077201);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 97, 'instructor:command-616', '{"type":"assigned","assignment":3,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"Practice","until":null,"required":true}
{"type":"column-counted","column":"homework_3","on":false}', 1108153259);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 99, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"j7pJmdhVwopBwIrReZk0e2mx-DYPkMhqif4zWEf3rTk","at":1767604261900}', 930154884);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 100, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 747367012);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 103, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"ah3uZI8fghcUIbBOlageKA5mL11Sce4YoeYcP3HBALs","at":1767604262100}', 2037814291);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 104, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 165199425);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 107, '', '{"type":"worksheet-begun","assignment":1,"person":"p2","token":"1-piR-OAomwIftBQAtMOHCbAZSCFxDSDB4G0vOAjVF8","at":1767604262300}', 726871098);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 108, '', '{"type":"solved","assignment":1,"person":"p2","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}', 3680608207);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 111, '', '{"type":"worksheet-begun","assignment":3,"person":"p3","token":"8HwerKna-ms1x6H9MLDWK4lSB_nbBrennfG_yCNO1wo","at":1767604262500}', 4087524111);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 112, '', '{"type":"solved","assignment":3,"person":"p3","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":3},"who":["p3"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p3"],"activity":"homework end","done":false}', 2262590502);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 115, '', '{"type":"visited"}', 49367185);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 116, '', '{"type":"visited"}', 2045758066);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 117, '', '{"type":"visited"}', 3862252012);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 118, '', '{"type":"visited"}', 2854274754);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 119, '', '{"type":"visited"}', 905594204);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 120, '', '{"type":"visited"}', 3064619764);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 121, '', '{"type":"signed-out","people":["p3"]}', 334964065);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 122, '', '{"type":"signed-out","people":["p3"]}', 961254889);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 123, '', '{"type":"arrived","student":"s4","token":"AxRhjf1zHaXNtTBP9J3-4MOTCcV2zkhpop7DhLN4-co"}', 615907007);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 124, '', '{"type":"worksheet-begun","assignment":1,"person":"p4","token":"pRA-fVdWJtQIdzz8hrC8sjTbfLvmGTnz3ARxAhTgLn8","at":1767604263700}', 2075733211);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 125, '', '{"type":"solved","assignment":1,"person":"p4","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p4"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p4"],"activity":"homework end","done":false}', 2798682127);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 128, 's4:command-617', '{"type":"withdrew","student":"s4","asks":true}', 2072687379);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 129, '', '{"type":"deletion-declined","students":["s4","p4"]}', 2118734401);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 130, '', '{"type":"signed-out","people":["s4","p4"]}', 1556473260);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 131, '', '{"type":"signed-out","people":["s4","p4"]}', 4283682272);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 132, '', '{"type":"deleted","who":["p4"]}', 2011575560);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 133, 'instructor:command-618', '{"type":"column-counted","column":"homework_2","on":false}', 826351362);
INSERT INTO three_armies.log VALUES ('class/7N7P78', 134, 'instructor:command-619', '{"type":"links-required","on":true}
{"type":"signed-out","people":null}', 3487219192);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 0, '', '{"type":"opened","code":"WMNDM2","link":"wF1gRPLT_v1_ig6D_0aaiZspBUGH7xlj86ow0-qO3EY","passphrase":"XD1q5ll0w3EVpjP87o8QWg.ZprLlbY0rT85t5JE6jTSrp3JNzXQhf8xjOPVtORfd4k","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"rehearsal-set","status":"on"}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 2744300913);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 4, 'instructor:command-620', '{"type":"assigned","assignment":1,"task":{"kind":"puzzles","puzzles":["no-report"]},"uniform":true,"title":null,"until":null,"required":true}', 864161521);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 5, '', '{"type":"arrived","student":"s1","token":"KqNR4iYzbvmYdSmq1MHo4dwLtiWmDWc1Y8t-nxl8xPw"}', 3275250689);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 6, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"rQ9aXAVdF4GMlM3UBHRL2pI_U56s0k37Y0yp3zPHIh8","at":1767604265800}', 3942967727);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 7, '', '{"type":"arrived","student":"s2","token":"yeFb77d0jSPsWPIUeMAp56rQopHxU-UJCBQqqqV7-8k"}', 2731977238);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 8, '', '{"type":"worksheet-begun","assignment":1,"person":"p2","token":"Lw1-me20tHQvPBPBpe7B0azCtvBndEUQ0PGGnqMpsaQ","at":1767604266100}', 1708428969);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 9, '', '{"type":"arrived","student":"s3","token":"MCW8XEK64adhik8H3ECmNpCS9OqKgnhl78ZovIV0iPE"}', 425706288);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 10, '', '{"type":"worksheet-begun","assignment":1,"person":"p3","token":"U8WnwNzV19Eg2LIw4OzurLa7U8picxbpIQitsciHESU","at":1767604266400}', 136802605);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 11, '', '{"type":"arrived","student":"s4","token":"_73rXaPYCEWOEvadbrLinEsQi7RBcfbFgfTeDIHcpo0"}', 2741307237);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 12, '', '{"type":"worksheet-begun","assignment":1,"person":"p4","token":"S2rBWeS1Ys6sv5bIU0HLuOZdxfV0TkOu6Gz0acbAEqU","at":1767604266700}', 2942475459);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 13, 'instructor:command-621', '{"type":"counting-begun"}
{"type":"roomed","room":"M8ZGR8"}
{"type":"placed","student":"s1","place":{"room":"M8ZGR8","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"M8ZGR8","seat":"P2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"M8ZGR8","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"M8ZGR8","seat":"A1","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"JHPMZZKHKVBNCDZXPZMW","at":1767604266800}', 4109516807);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 0, '', '{"type":"opened","code":"M8ZGR8","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"WMNDM2"}
{"type":"joined","member":"m1","token":"wF1gRPLT_v1_ig6D_0aaiZspBUGH7xlj86ow0-qO3EY"}', 2969860646);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 20, '', '{"type":"enrolled","room":"M8ZGR8","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4"}}
{"type":"mission-set","room":"M8ZGR8","number":1,"after":null,"campaign":true,"road":"XZQHV"}', 1255010478);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 2, '', '{"type":"joined","member":"m2","token":"KqNR4iYzbvmYdSmq1MHo4dwLtiWmDWc1Y8t-nxl8xPw"}
{"type":"joined","member":"m3","token":"yeFb77d0jSPsWPIUeMAp56rQopHxU-UJCBQqqqV7-8k"}
{"type":"joined","member":"m4","token":"MCW8XEK64adhik8H3ECmNpCS9OqKgnhl78ZovIV0iPE"}
{"type":"joined","member":"m5","token":"_73rXaPYCEWOEvadbrLinEsQi7RBcfbFgfTeDIHcpo0"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}', 3400447948);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 10, 'm1:Alvv_rCMutc6-fill m1:Alvv_rCMutc6-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"road":"XZQHV","mission":1,"campaign":true}}
{"type":"manned","seat":"A2","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"xX2okfMm740p"}', 1307700932);
INSERT INTO three_armies.log VALUES ('session/xX2okfMm740p', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"xX2okfMm740p","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"road":"XZQHV","mission":1,"campaign":{"ends":300000},"march":{"night":"first","clock":"brisk","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"09:00","P2":"05:00","P3":"06:00"},{"P1":"09:00","P2":"08:00","P3":"04:00"},{"P1":"07:00","P2":"06:00","P3":"04:00"},{"P1":"09:00","P2":"06:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A3","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A3","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A1","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A1","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"10:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A3","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"1.vanguard.6","from":"A3","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A2","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A2","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A1","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A1","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A2","kind":"accept","n":2,"value":"10:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A2","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"10:00"}},"reply":{"id":"1.vanguard.12","from":"A2","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"10:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A3","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"1.vanguard.15","from":"A3","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A1","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A1","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"10:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A1","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"1.vanguard.18","from":"A1","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"10:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A1","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A1","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A3","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A3","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"10:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A1","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"2.vanguard.6","from":"A1","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"10:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A2","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A2","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A3","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A3","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A2","kind":"accept","n":2,"value":"10:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A2","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"10:00"}},"reply":{"id":"2.vanguard.12","from":"A2","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"10:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A1","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"2.vanguard.15","from":"A1","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A3","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A3","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"10:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A3","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"2.vanguard.18","from":"A3","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"10:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A2","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A2","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A3","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A3","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"08:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A2","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"3.vanguard.6","from":"A2","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"08:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A1","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A1","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A3","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A3","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A1","kind":"accept","n":2,"value":"08:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A1","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"08:00"}},"reply":{"id":"3.vanguard.12","from":"A1","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"08:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A2","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"3.vanguard.15","from":"A2","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A3","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A3","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A3","kind":"accept","n":3,"value":"08:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A3","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"3.vanguard.18","from":"A3","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"08:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":164,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":165,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":166,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":167,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":168,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 2493131045);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 22, '', '{"type":"played","room":"M8ZGR8","session":"xX2okfMm740p","at":1767604266800,"scope":{"meeting":1}}', 3015504235);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 23, 'instructor:command-622', '{"type":"nights-held","on":true}', 3572938041);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 24, 'instructor:command-623', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"JHPMZZKHKVBNCDZXPZMW","at":1767604267000}', 2292318624);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 14, '', '{"type":"over"}', 2720298110);
INSERT INTO three_armies.log VALUES ('session/xX2okfMm740p', 169, '', '{"seq":169,"at":200,"type":"ended"}', 3598159271);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 15, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 2591234253);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 25, '', '{"type":"marked","session":"xX2okfMm740p"}', 1355577795);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 16, '', '{"type":"scored","session":"xX2okfMm740p","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":200,"progress":{"taken":0,"of":4,"road":"XZQHV","edition":2}}}', 620488772);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 26, 'instructor:command-624', '{"type":"deleted","who":["s1","p1"]}', 2458498232);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 17, '', '{"type":"left","member":"m2"}', 3603342042);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 27, 'instructor:command-625', '{"type":"withdrew","student":"s2","asks":false}', 2592984801);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 18, '', '{"type":"left","member":"m3"}', 2357587500);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 28, 's4:command-626', '{"type":"withdrew","student":"s4","asks":false}', 3023688981);
INSERT INTO three_armies.log VALUES ('room/M8ZGR8', 19, '', '{"type":"left","member":"m5"}', 2043844404);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 29, '', '{"type":"link-added","link":"KLJB0iaHAPbb0TIBA6LZ3p8CllDFkodZrxP1yM7q0CU"}', 1065323113);
INSERT INTO three_armies.log VALUES ('class/WMNDM2', 30, 'instructor:command-627', '{"type":"rehearsal-set","status":"ended"}', 2225365826);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 0, '', '{"type":"opened","code":"D5GZNR","settings":{"mission":1,"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"campaign":true,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"fD5CkK4xYQOlaPnjhR2JfhVQY6WT4vbH17PRaAUZSoc"}', 2505563969);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 2, 'm1:command-628', '{"type":"sat","member":"m1","seat":"P1"}', 2743391761);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 3, '', '{"type":"joined","member":"m2","token":"dozyEzSRulGRxOkIJ6dylBc0MNXgQ3jkLF05LLEeBWA"}', 3720170904);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 4, 'm2:command-629', '{"type":"sat","member":"m2","seat":"A1"}', 2859802622);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 5, '', '{"type":"joined","member":"m3","token":"De3WCjs9GFR0KorSb-jUCF88N3Hgf6t4FVA4fcGXTdE"}', 4144604488);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 6, 'm3:command-630', '{"type":"sat","member":"m3","seat":"A2"}', 3465097619);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 7, '', '{"type":"joined","member":"m4","token":"vi1b5q58QfoWK7smWgp9vE84qLhmFL1XjGAQNp-FEwg"}', 2633430613);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 8, 'm4:command-631', '{"type":"sat","member":"m4","seat":"P2"}', 2395252967);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 181, '', '{"seq":181,"at":1814,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 2207894638);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 182, '', '{"seq":182,"at":1922,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 1535841511);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 183, '', '{"seq":183,"at":2370,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 189385124);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 9, 'm1:command-632', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":1,"campaign":true}}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"qwcAQopJeiHX"}', 1053170012);
INSERT INTO three_armies.log VALUES ('session/qwcAQopJeiHX', 0, '', '{"format":"three-armies.record/1","id":"qwcAQopJeiHX","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"guided","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"mission":1,"campaign":{"ends":300000,"backOff":{"starts":[0,15000,null],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m4","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 1189246336);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 17, 'm2:command-633', '{"type":"guessed","member":"m2","yes":false,"right":true,"seq":6}', 615002719);
INSERT INTO three_armies.log VALUES ('session/qwcAQopJeiHX', 7, 'm1:command-634', '{"seq":7,"at":400,"type":"ended"}', 2629899850);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 18, '', '{"type":"over"}', 1333749416);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 19, '', '{"type":"scored","session":"qwcAQopJeiHX","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":400}}', 146871051);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 20, 'm2:command-635', '{"type":"reacted","member":"m2","with":"cheer"}', 3137403182);
INSERT INTO three_armies.log VALUES ('room/D5GZNR', 21, 'm1:command-636', '{"type":"readied","member":"m1","on":true}', 842099050);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 184, 'm4:command-649', '{"seq":184,"at":2900,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":2900,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":2900,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4497,"fate":"arrive","until":null}
{"seq":187,"at":2900,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4889,"fate":"arrive","until":null}', 1892681646);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 188, '', '{"seq":188,"at":4497,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 3216974198);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 189, '', '{"seq":189,"at":4889,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 921279510);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 190, 'm2:command-650', '{"seq":190,"at":5000,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"08:00"}}}
{"seq":191,"at":5000,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":9066,"fate":"arrive","until":null}', 3643959660);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 192, 'm3:command-651', '{"seq":192,"at":5100,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":193,"at":5100,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9361,"fate":"arrive","until":null}', 2505786513);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 194, '', '{"seq":194,"at":9066,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 2920431959);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 195, '', '{"seq":195,"at":9361,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 2014326852);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 196, 'm4:command-652', '{"seq":196,"at":9700,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"08:00"}}
{"seq":197,"at":9700,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"08:00"}}
{"seq":198,"at":9700,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10928,"fate":"arrive","until":null}
{"seq":199,"at":9700,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10819,"fate":"arrive","until":null}', 3437996622);
INSERT INTO three_armies.log VALUES ('session/uzlJTSoIiTXe', 200, 'm1:command-653', '{"seq":200,"at":9800,"type":"paused"}', 859624098);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 119, 'instructor:command-654', '{"type":"meeting-ended","meeting":3,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true},"s6":{"participation":100,"understanding":0,"ungraded":true},"s7":{"participation":100,"understanding":0,"ungraded":true},"s4":{"participation":100,"understanding":0,"ungraded":true}},"unmarked":["s5","s8"],"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"end","minutes":null}],"next":{"meeting":3,"section":"A"}}', 1959865818);
INSERT INTO three_armies.log VALUES ('room/6YTS4C', 19, '', '{"type":"left","member":"m2"}
{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 2667518210);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 120, 'instructor:command-655', '{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"step":0,"slide":0}', 917392768);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 121, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 1756559196);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 122, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 1892854537);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 123, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 3250890612);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 124, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 1031144218);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 125, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 3997438664);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 126, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 3699144087);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 127, 'instructor:command-656', '{"type":"counting-begun"}
{"type":"roomed","room":"5BTCX4"}
{"type":"placed","student":"s1","place":{"room":"5BTCX4","seat":"P1","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"5BTCX4","seat":"P2","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"5BTCX4","seat":"P3","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"5BTCX4","seat":"A1","role":"player"}}
{"type":"placed","student":"s7","place":{"room":"5BTCX4","seat":"A2","role":"player"}}
{"type":"placed","student":"s8","place":{"room":"5BTCX4","seat":"A3","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"FKWNTFMHGVXGFPKJCKJM","at":1767604282300}', 2114663276);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 136, '', '{"type":"enrolled","room":"5BTCX4","members":{"m2":"s1","m3":"s4","m4":"s5","m5":"s6","m6":"s7","m7":"s8"}}
{"type":"mission-set","room":"5BTCX4","number":1,"after":null,"campaign":true,"road":"WNCJG","clock":"relaxed"}', 3751318934);
INSERT INTO three_armies.log VALUES ('room/5BTCX4', 2, '', '{"type":"joined","member":"m2","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}
{"type":"joined","member":"m3","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}
{"type":"joined","member":"m4","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}
{"type":"joined","member":"m5","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}
{"type":"joined","member":"m6","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}
{"type":"joined","member":"m7","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"A2"}
{"type":"sat","member":"m7","seat":"A3"}', 804915693);
INSERT INTO three_armies.log VALUES ('room/5BTCX4', 14, 'm1:3JA4GAQ_0-_U-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"WNCJG","mission":1,"campaign":true}}
{"type":"begun","session":"knCOJaExRZNr"}', 3605573534);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"knCOJaExRZNr","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"WNCJG","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"07:00","P3":"08:00"},{"P1":"05:00","P2":"10:00","P3":"08:00"},{"P1":"06:00","P2":"04:00","P3":"09:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
{"seq":1,"at":0,"type":"sent","letter":{"id":"1.vanguard.1","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":2,"at":0,"type":"sent","letter":{"id":"1.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":3,"at":0,"type":"departed","letter":"1.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":4,"at":0,"type":"departed","letter":"1.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":5,"at":0,"type":"delivered","letter":"1.vanguard.1","copy":1}
{"seq":6,"at":0,"type":"answered","by":"A3","re":"1.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.3","from":"A3","to":"P1","n":1,"re":"1.vanguard.1","kind":"promise","accepted":null}}
{"seq":7,"at":0,"type":"departed","letter":"1.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":8,"at":0,"type":"delivered","letter":"1.vanguard.3","copy":1}
{"seq":9,"at":0,"type":"delivered","letter":"1.vanguard.2","copy":1}
{"seq":10,"at":0,"type":"answered","by":"A1","re":"1.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"1.vanguard.4","from":"A1","to":"P1","n":1,"re":"1.vanguard.2","kind":"promise","accepted":null}}
{"seq":11,"at":0,"type":"departed","letter":"1.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"delivered","letter":"1.vanguard.4","copy":1}
{"seq":13,"at":0,"type":"sent","letter":{"id":"1.vanguard.5","from":"P1","to":"A3","kind":"accept","n":1,"value":"09:00"}}
{"seq":14,"at":0,"type":"departed","letter":"1.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":15,"at":0,"type":"delivered","letter":"1.vanguard.5","copy":1}
{"seq":16,"at":0,"type":"answered","by":"A3","re":"1.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"09:00"}},"reply":{"id":"1.vanguard.6","from":"A3","to":"P1","n":1,"re":"1.vanguard.5","kind":"accepted","value":"09:00"}}
{"seq":17,"at":0,"type":"departed","letter":"1.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":18,"at":0,"type":"captured","letter":"1.vanguard.6","copy":1}
{"seq":19,"at":0,"type":"sent","letter":{"id":"1.vanguard.7","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":20,"at":0,"type":"sent","letter":{"id":"1.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":21,"at":0,"type":"departed","letter":"1.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":22,"at":0,"type":"departed","letter":"1.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":23,"at":0,"type":"delivered","letter":"1.vanguard.7","copy":1}
{"seq":24,"at":0,"type":"answered","by":"A2","re":"1.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.9","from":"A2","to":"P2","n":2,"re":"1.vanguard.7","kind":"promise","accepted":null}}
{"seq":25,"at":0,"type":"departed","letter":"1.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":26,"at":0,"type":"delivered","letter":"1.vanguard.9","copy":1}
{"seq":27,"at":0,"type":"delivered","letter":"1.vanguard.8","copy":1}
{"seq":28,"at":0,"type":"answered","by":"A1","re":"1.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"1.vanguard.10","from":"A1","to":"P2","n":2,"re":"1.vanguard.8","kind":"promise","accepted":null}}
{"seq":29,"at":0,"type":"departed","letter":"1.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":30,"at":0,"type":"delivered","letter":"1.vanguard.10","copy":1}
{"seq":31,"at":0,"type":"sent","letter":{"id":"1.vanguard.11","from":"P2","to":"A2","kind":"accept","n":2,"value":"09:00"}}
{"seq":32,"at":0,"type":"departed","letter":"1.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":33,"at":0,"type":"delivered","letter":"1.vanguard.11","copy":1}
{"seq":34,"at":0,"type":"answered","by":"A2","re":"1.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"1.vanguard.12","from":"A2","to":"P2","n":2,"re":"1.vanguard.11","kind":"accepted","value":"09:00"}}
{"seq":35,"at":0,"type":"departed","letter":"1.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":36,"at":0,"type":"captured","letter":"1.vanguard.12","copy":1}
{"seq":37,"at":0,"type":"sent","letter":{"id":"1.vanguard.13","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":38,"at":0,"type":"sent","letter":{"id":"1.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":39,"at":0,"type":"departed","letter":"1.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":40,"at":0,"type":"departed","letter":"1.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":41,"at":0,"type":"delivered","letter":"1.vanguard.13","copy":1}
{"seq":42,"at":0,"type":"answered","by":"A3","re":"1.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"09:00"}},"reply":{"id":"1.vanguard.15","from":"A3","to":"P3","n":3,"re":"1.vanguard.13","kind":"promise","accepted":{"n":1,"value":"09:00"}}}
{"seq":43,"at":0,"type":"departed","letter":"1.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":44,"at":0,"type":"delivered","letter":"1.vanguard.15","copy":1}
{"seq":45,"at":0,"type":"delivered","letter":"1.vanguard.14","copy":1}
{"seq":46,"at":0,"type":"answered","by":"A1","re":"1.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"1.vanguard.16","from":"A1","to":"P3","n":3,"re":"1.vanguard.14","kind":"promise","accepted":null}}
{"seq":47,"at":0,"type":"departed","letter":"1.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":48,"at":0,"type":"delivered","letter":"1.vanguard.16","copy":1}
{"seq":49,"at":0,"type":"sent","letter":{"id":"1.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"09:00"}}
{"seq":50,"at":0,"type":"departed","letter":"1.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":51,"at":0,"type":"delivered","letter":"1.vanguard.17","copy":1}
{"seq":52,"at":0,"type":"answered","by":"A1","re":"1.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"09:00"}},"reply":{"id":"1.vanguard.18","from":"A1","to":"P3","n":3,"re":"1.vanguard.17","kind":"accepted","value":"09:00"}}
{"seq":53,"at":0,"type":"departed","letter":"1.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":54,"at":0,"type":"captured","letter":"1.vanguard.18","copy":1}
{"seq":55,"at":0,"type":"sent","letter":{"id":"2.vanguard.1","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":56,"at":0,"type":"sent","letter":{"id":"2.vanguard.2","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":57,"at":0,"type":"departed","letter":"2.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":58,"at":0,"type":"departed","letter":"2.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":59,"at":0,"type":"delivered","letter":"2.vanguard.1","copy":1}
{"seq":60,"at":0,"type":"answered","by":"A1","re":"2.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.3","from":"A1","to":"P1","n":1,"re":"2.vanguard.1","kind":"promise","accepted":null}}
{"seq":61,"at":0,"type":"departed","letter":"2.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":62,"at":0,"type":"delivered","letter":"2.vanguard.3","copy":1}
{"seq":63,"at":0,"type":"delivered","letter":"2.vanguard.2","copy":1}
{"seq":64,"at":0,"type":"answered","by":"A2","re":"2.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"2.vanguard.4","from":"A2","to":"P1","n":1,"re":"2.vanguard.2","kind":"promise","accepted":null}}
{"seq":65,"at":0,"type":"departed","letter":"2.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":66,"at":0,"type":"delivered","letter":"2.vanguard.4","copy":1}
{"seq":67,"at":0,"type":"sent","letter":{"id":"2.vanguard.5","from":"P1","to":"A1","kind":"accept","n":1,"value":"07:00"}}
{"seq":68,"at":0,"type":"departed","letter":"2.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":69,"at":0,"type":"delivered","letter":"2.vanguard.5","copy":1}
{"seq":70,"at":0,"type":"answered","by":"A1","re":"2.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"2.vanguard.6","from":"A1","to":"P1","n":1,"re":"2.vanguard.5","kind":"accepted","value":"07:00"}}
{"seq":71,"at":0,"type":"departed","letter":"2.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":72,"at":0,"type":"captured","letter":"2.vanguard.6","copy":1}
{"seq":73,"at":0,"type":"sent","letter":{"id":"2.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":74,"at":0,"type":"sent","letter":{"id":"2.vanguard.8","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":75,"at":0,"type":"departed","letter":"2.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":76,"at":0,"type":"departed","letter":"2.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":77,"at":0,"type":"delivered","letter":"2.vanguard.7","copy":1}
{"seq":78,"at":0,"type":"answered","by":"A3","re":"2.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.9","from":"A3","to":"P2","n":2,"re":"2.vanguard.7","kind":"promise","accepted":null}}
{"seq":79,"at":0,"type":"departed","letter":"2.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":80,"at":0,"type":"delivered","letter":"2.vanguard.9","copy":1}
{"seq":81,"at":0,"type":"delivered","letter":"2.vanguard.8","copy":1}
{"seq":82,"at":0,"type":"answered","by":"A2","re":"2.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"2.vanguard.10","from":"A2","to":"P2","n":2,"re":"2.vanguard.8","kind":"promise","accepted":null}}
{"seq":83,"at":0,"type":"departed","letter":"2.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":84,"at":0,"type":"delivered","letter":"2.vanguard.10","copy":1}
{"seq":85,"at":0,"type":"sent","letter":{"id":"2.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":86,"at":0,"type":"departed","letter":"2.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":87,"at":0,"type":"delivered","letter":"2.vanguard.11","copy":1}
{"seq":88,"at":0,"type":"answered","by":"A3","re":"2.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"2.vanguard.12","from":"A3","to":"P2","n":2,"re":"2.vanguard.11","kind":"accepted","value":"07:00"}}
{"seq":89,"at":0,"type":"departed","letter":"2.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":90,"at":0,"type":"captured","letter":"2.vanguard.12","copy":1}
{"seq":91,"at":0,"type":"sent","letter":{"id":"2.vanguard.13","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":92,"at":0,"type":"sent","letter":{"id":"2.vanguard.14","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":93,"at":0,"type":"departed","letter":"2.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":94,"at":0,"type":"departed","letter":"2.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":95,"at":0,"type":"delivered","letter":"2.vanguard.13","copy":1}
{"seq":96,"at":0,"type":"answered","by":"A1","re":"2.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"2.vanguard.15","from":"A1","to":"P3","n":3,"re":"2.vanguard.13","kind":"promise","accepted":{"n":1,"value":"07:00"}}}
{"seq":97,"at":0,"type":"departed","letter":"2.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":98,"at":0,"type":"delivered","letter":"2.vanguard.15","copy":1}
{"seq":99,"at":0,"type":"delivered","letter":"2.vanguard.14","copy":1}
{"seq":100,"at":0,"type":"answered","by":"A2","re":"2.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"2.vanguard.16","from":"A2","to":"P3","n":3,"re":"2.vanguard.14","kind":"promise","accepted":null}}
{"seq":101,"at":0,"type":"departed","letter":"2.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":102,"at":0,"type":"delivered","letter":"2.vanguard.16","copy":1}
{"seq":103,"at":0,"type":"sent","letter":{"id":"2.vanguard.17","from":"P3","to":"A2","kind":"accept","n":3,"value":"07:00"}}
{"seq":104,"at":0,"type":"departed","letter":"2.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":105,"at":0,"type":"delivered","letter":"2.vanguard.17","copy":1}
{"seq":106,"at":0,"type":"answered","by":"A2","re":"2.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"2.vanguard.18","from":"A2","to":"P3","n":3,"re":"2.vanguard.17","kind":"accepted","value":"07:00"}}
{"seq":107,"at":0,"type":"departed","letter":"2.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":108,"at":0,"type":"captured","letter":"2.vanguard.18","copy":1}
{"seq":109,"at":0,"type":"sent","letter":{"id":"3.vanguard.1","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":110,"at":0,"type":"sent","letter":{"id":"3.vanguard.2","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":111,"at":0,"type":"departed","letter":"3.vanguard.1","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":112,"at":0,"type":"departed","letter":"3.vanguard.2","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":113,"at":0,"type":"delivered","letter":"3.vanguard.1","copy":1}
{"seq":114,"at":0,"type":"answered","by":"A2","re":"3.vanguard.1","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.3","from":"A2","to":"P1","n":1,"re":"3.vanguard.1","kind":"promise","accepted":null}}
{"seq":115,"at":0,"type":"departed","letter":"3.vanguard.3","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":116,"at":0,"type":"delivered","letter":"3.vanguard.3","copy":1}
{"seq":117,"at":0,"type":"delivered","letter":"3.vanguard.2","copy":1}
{"seq":118,"at":0,"type":"answered","by":"A1","re":"3.vanguard.2","notebook":{"promised":1,"accepted":null},"reply":{"id":"3.vanguard.4","from":"A1","to":"P1","n":1,"re":"3.vanguard.2","kind":"promise","accepted":null}}
{"seq":119,"at":0,"type":"departed","letter":"3.vanguard.4","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":120,"at":0,"type":"delivered","letter":"3.vanguard.4","copy":1}
{"seq":121,"at":0,"type":"sent","letter":{"id":"3.vanguard.5","from":"P1","to":"A2","kind":"accept","n":1,"value":"07:00"}}
{"seq":122,"at":0,"type":"departed","letter":"3.vanguard.5","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":123,"at":0,"type":"delivered","letter":"3.vanguard.5","copy":1}
{"seq":124,"at":0,"type":"answered","by":"A2","re":"3.vanguard.5","notebook":{"promised":1,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"3.vanguard.6","from":"A2","to":"P1","n":1,"re":"3.vanguard.5","kind":"accepted","value":"07:00"}}
{"seq":125,"at":0,"type":"departed","letter":"3.vanguard.6","copy":1,"due":0,"fate":"capture","until":null}
{"seq":126,"at":0,"type":"captured","letter":"3.vanguard.6","copy":1}
{"seq":127,"at":0,"type":"sent","letter":{"id":"3.vanguard.7","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":128,"at":0,"type":"sent","letter":{"id":"3.vanguard.8","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":129,"at":0,"type":"departed","letter":"3.vanguard.7","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":130,"at":0,"type":"departed","letter":"3.vanguard.8","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":131,"at":0,"type":"delivered","letter":"3.vanguard.7","copy":1}
{"seq":132,"at":0,"type":"answered","by":"A3","re":"3.vanguard.7","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.9","from":"A3","to":"P2","n":2,"re":"3.vanguard.7","kind":"promise","accepted":null}}
{"seq":133,"at":0,"type":"departed","letter":"3.vanguard.9","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":134,"at":0,"type":"delivered","letter":"3.vanguard.9","copy":1}
{"seq":135,"at":0,"type":"delivered","letter":"3.vanguard.8","copy":1}
{"seq":136,"at":0,"type":"answered","by":"A1","re":"3.vanguard.8","notebook":{"promised":2,"accepted":null},"reply":{"id":"3.vanguard.10","from":"A1","to":"P2","n":2,"re":"3.vanguard.8","kind":"promise","accepted":null}}
{"seq":137,"at":0,"type":"departed","letter":"3.vanguard.10","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":138,"at":0,"type":"delivered","letter":"3.vanguard.10","copy":1}
{"seq":139,"at":0,"type":"sent","letter":{"id":"3.vanguard.11","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":140,"at":0,"type":"departed","letter":"3.vanguard.11","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":141,"at":0,"type":"delivered","letter":"3.vanguard.11","copy":1}
{"seq":142,"at":0,"type":"answered","by":"A3","re":"3.vanguard.11","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"3.vanguard.12","from":"A3","to":"P2","n":2,"re":"3.vanguard.11","kind":"accepted","value":"07:00"}}
{"seq":143,"at":0,"type":"departed","letter":"3.vanguard.12","copy":1,"due":0,"fate":"capture","until":null}
{"seq":144,"at":0,"type":"captured","letter":"3.vanguard.12","copy":1}
{"seq":145,"at":0,"type":"sent","letter":{"id":"3.vanguard.13","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":146,"at":0,"type":"sent","letter":{"id":"3.vanguard.14","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":147,"at":0,"type":"departed","letter":"3.vanguard.13","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":148,"at":0,"type":"departed","letter":"3.vanguard.14","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":149,"at":0,"type":"delivered","letter":"3.vanguard.13","copy":1}
{"seq":150,"at":0,"type":"answered","by":"A2","re":"3.vanguard.13","notebook":{"promised":3,"accepted":{"n":1,"value":"07:00"}},"reply":{"id":"3.vanguard.15","from":"A2","to":"P3","n":3,"re":"3.vanguard.13","kind":"promise","accepted":{"n":1,"value":"07:00"}}}
{"seq":151,"at":0,"type":"departed","letter":"3.vanguard.15","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":152,"at":0,"type":"delivered","letter":"3.vanguard.15","copy":1}
{"seq":153,"at":0,"type":"delivered","letter":"3.vanguard.14","copy":1}
{"seq":154,"at":0,"type":"answered","by":"A1","re":"3.vanguard.14","notebook":{"promised":3,"accepted":null},"reply":{"id":"3.vanguard.16","from":"A1","to":"P3","n":3,"re":"3.vanguard.14","kind":"promise","accepted":null}}
{"seq":155,"at":0,"type":"departed","letter":"3.vanguard.16","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":156,"at":0,"type":"delivered","letter":"3.vanguard.16","copy":1}
{"seq":157,"at":0,"type":"sent","letter":{"id":"3.vanguard.17","from":"P3","to":"A1","kind":"accept","n":3,"value":"07:00"}}
{"seq":158,"at":0,"type":"departed","letter":"3.vanguard.17","copy":1,"due":0,"fate":"arrive","until":null}
{"seq":159,"at":0,"type":"delivered","letter":"3.vanguard.17","copy":1}
{"seq":160,"at":0,"type":"answered","by":"A1","re":"3.vanguard.17","notebook":{"promised":3,"accepted":{"n":3,"value":"07:00"}},"reply":{"id":"3.vanguard.18","from":"A1","to":"P3","n":3,"re":"3.vanguard.17","kind":"accepted","value":"07:00"}}
{"seq":161,"at":0,"type":"departed","letter":"3.vanguard.18","copy":1,"due":0,"fate":"capture","until":null}
{"seq":162,"at":0,"type":"captured","letter":"3.vanguard.18","copy":1}
{"seq":163,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":164,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":165,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":166,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":167,"at":0,"type":"seated","seat":"A2","player":"m6","bot":false}
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 3349855658);
INSERT INTO three_armies.log VALUES ('class/NQDB56', 138, '', '{"type":"played","room":"5BTCX4","session":"knCOJaExRZNr","at":1767604282300,"scope":{"meeting":4}}', 957780656);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 169, 'm3:command-657', '{"seq":169,"at":800,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":800,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":800,"type":"sent","letter":{"id":"wpe36qwsym3k","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":800,"type":"sent","letter":{"id":"xtyzv9e1pckq","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":800,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":800,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1914,"fate":"arrive","until":null}
{"seq":175,"at":800,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1846,"fate":"arrive","until":null}
{"seq":176,"at":800,"type":"departed","letter":"wpe36qwsym3k","copy":1,"due":1918,"fate":"arrive","until":null}
{"seq":177,"at":800,"type":"departed","letter":"xtyzv9e1pckq","copy":1,"due":2300,"fate":"arrive","until":null}
{"seq":178,"at":800,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2470,"fate":"arrive","until":null}', 1552110571);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 179, '', '{"seq":179,"at":1846,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 4114609670);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 180, '', '{"seq":180,"at":1914,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 3005805169);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 181, '', '{"seq":181,"at":1918,"type":"delivered","letter":"wpe36qwsym3k","copy":1}', 1586552170);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 182, '', '{"seq":182,"at":2300,"type":"delivered","letter":"xtyzv9e1pckq","copy":1}', 2507741391);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 183, '', '{"seq":183,"at":2470,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 2012283874);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 184, 'm2:command-659', '{"seq":184,"at":3000,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":3000,"type":"sent","letter":{"id":"1.bc7apzxfwj4n","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":3000,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4228,"fate":"arrive","until":null}
{"seq":187,"at":3000,"type":"departed","letter":"1.bc7apzxfwj4n","copy":1,"due":4634,"fate":"arrive","until":null}', 645553433);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 188, '', '{"seq":188,"at":4228,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 2013303137);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 189, '', '{"seq":189,"at":4634,"type":"delivered","letter":"1.bc7apzxfwj4n","copy":1}', 3763095638);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 190, 'm5:command-660', '{"seq":190,"at":5100,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"09:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"09:00"}}}
{"seq":191,"at":5100,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":8959,"fate":"arrive","until":null}', 2406692117);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 192, 'm6:command-661', '{"seq":192,"at":5200,"type":"answered","by":"A2","re":"1.bc7apzxfwj4n","notebook":{"promised":19,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"1.jjba6k214b9b","from":"A2","to":"P1","n":19,"re":"1.bc7apzxfwj4n","kind":"promise","accepted":{"n":2,"value":"09:00"}}}
{"seq":193,"at":5200,"type":"departed","letter":"1.jjba6k214b9b","copy":1,"due":9005,"fate":"arrive","until":null}', 1820812284);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 194, '', '{"seq":194,"at":8959,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 3510122866);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 195, '', '{"seq":195,"at":9005,"type":"delivered","letter":"1.jjba6k214b9b","copy":1}', 4289461792);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 196, 'm2:command-662', '{"seq":196,"at":9800,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"09:00"}}
{"seq":197,"at":9800,"type":"sent","letter":{"id":"1.p17rywqt3v4d","from":"P1","to":"A2","kind":"accept","n":19,"value":"09:00"}}
{"seq":198,"at":9800,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10939,"fate":"arrive","until":null}
{"seq":199,"at":9800,"type":"departed","letter":"1.p17rywqt3v4d","copy":1,"due":11789,"fate":"arrive","until":null}', 998773345);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 66, 'instructor:command-663', '{"type":"meeting-prepared","id":"rematch","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","optional":true},{"kind":"end","minutes":null,"id":"end"}]}', 832293752);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 67, 'instructor:command-664', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true},"s5":{"participation":50,"understanding":0,"ungraded":true},"s4":{"participation":50,"understanding":0,"ungraded":true},"s2":{"participation":100,"understanding":0,"ungraded":true},"s3":{"participation":0,"understanding":0,"ungraded":true},"s6":{"participation":0,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","optional":true},{"kind":"end","minutes":null,"id":"end"}],"prepared":"rematch"}', 2150798569);
INSERT INTO three_armies.log VALUES ('room/VJSR3E', 43, '', '{"type":"left","member":"m2"}
{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 3823534408);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 68, '', '{"type":"arrived","student":"s1","token":"t_ZaxwtIB8Im-OEU3RGFP2NYAH1RdwqC8lhk3x1N8_Y"}', 2719308849);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 69, '', '{"type":"arrived","student":"s2","token":"f3JWnoWlS5KR3FG2r-plQzDcliss01m_V00uvg4eTLI"}', 3505896513);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 70, '', '{"type":"arrived","student":"s3","token":"QvLz3eH6NIVzhbqYGG42Y1Sy_LKs1I6nXki4hgwKd5Y"}', 2289755559);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 73, '', '{"type":"arrived","student":"s6","token":"248laxP33CMtWDg8BXub4FBFBZkRMoarO8HoaPc8hlg"}', 2314621809);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 74, 'instructor:command-665', '{"type":"counting-begun"}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"FGDBKVCCXGXBZZPHVCCD","at":1767604293100}', 2987853250);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 77, '', '{"type":"roomed","room":"CWF5Z3"}
{"type":"placed","student":"s1","place":{"room":"CWF5Z3","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"CWF5Z3","seat":"A2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"CWF5Z3","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"CWF5Z3","seat":"A1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"CWF5Z3","seat":"P2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"CWF5Z3","seat":"A3","role":"player"}}', 3065145638);
INSERT INTO three_armies.log VALUES ('room/CWF5Z3', 0, '', '{"type":"opened","code":"CWF5Z3","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"PX4SQY"}
{"type":"joined","member":"m1","token":"un5FOSMdYBet00Nrr_oU-W3g4ipbByvkig292HxMFUI"}', 4019516011);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 84, '', '{"type":"enrolled","room":"CWF5Z3","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4","m6":"s5","m7":"s6"}}
{"type":"battle-set","room":"CWF5Z3","number":1,"after":null,"step":"battles","earlier":0}', 1852956325);
INSERT INTO three_armies.log VALUES ('room/CWF5Z3', 2, '', '{"type":"joined","member":"m2","token":"t_ZaxwtIB8Im-OEU3RGFP2NYAH1RdwqC8lhk3x1N8_Y"}
{"type":"joined","member":"m3","token":"f3JWnoWlS5KR3FG2r-plQzDcliss01m_V00uvg4eTLI"}
{"type":"joined","member":"m4","token":"QvLz3eH6NIVzhbqYGG42Y1Sy_LKs1I6nXki4hgwKd5Y"}
{"type":"joined","member":"m5","token":"_NyBFL3uLkfYczy1xXxAPSncBEuety3Dx_VuWjnDhSQ"}
{"type":"joined","member":"m6","token":"toHptUPh_QAGmC8OYHkwyMUKj59pOS39lUBOpQWzmcw"}
{"type":"joined","member":"m7","token":"248laxP33CMtWDg8BXub4FBFBZkRMoarO8HoaPc8hlg"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"P2"}
{"type":"sat","member":"m7","seat":"A3"}', 3552092977);
INSERT INTO three_armies.log VALUES ('room/CWF5Z3', 14, 'm1:IMLeEMJPh2aI-start', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true}}
{"type":"in-series","number":1}
{"type":"begun","session":"w58vXf61gJoM"}', 2886507212);
INSERT INTO three_armies.log VALUES ('session/w58vXf61gJoM', 0, '', '{"format":"three-armies.record/1","id":"w58vXf61gJoM","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m6","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 2897844866);
INSERT INTO three_armies.log VALUES ('class/PX4SQY', 86, '', '{"type":"played","room":"CWF5Z3","session":"w58vXf61gJoM","at":1767604293100,"scope":{"meeting":2}}', 1991676604);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 200, '', '{"seq":200,"at":10939,"type":"delivered","letter":"1.5jcmwswhcbyf","copy":1}', 1913129007);
INSERT INTO three_armies.log VALUES ('session/w58vXf61gJoM', 7, 'm2:command-666', '{"seq":7,"at":800,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":800,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":800,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":800,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":2477,"fate":"arrive","until":null}
{"seq":11,"at":800,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1880,"fate":"arrive","until":null}
{"seq":12,"at":800,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1947,"fate":"arrive","until":null}', 1025629260);
INSERT INTO three_armies.log VALUES ('session/knCOJaExRZNr', 201, '', '{"seq":201,"at":11789,"type":"delivered","letter":"1.p17rywqt3v4d","copy":1}', 3173431801);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 85, 'instructor:command-667', '{"type":"meeting-ended","meeting":2,"marks":{},"steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","sets":true},{"kind":"discuss","minutes":null,"id":"discuss"},{"kind":"vote","minutes":null,"id":"vote","question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"ticket","minutes":null,"id":"ticket","concepts":["promising"]},{"kind":"end","minutes":null,"id":"end"}],"next":{"meeting":2,"section":null}}', 2724377200);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 86, '', '{"type":"arrived","student":"s1","token":"6U4oJR6zyOLavYDU0zuukctduI92OMYrXBdMT6jG7Ok"}', 2325746717);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 87, '', '{"type":"arrived","student":"s2","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}', 2160989468);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 88, '', '{"type":"arrived","student":"s3","token":"AxphFJWUac3W-EqKI6wie7Szk3Z5diUcVKgANAB_mKk"}', 4045708644);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 89, '', '{"type":"arrived","student":"s4","token":"5U-Ed1qsWJp0uiwcFt-uRomB1zDqnibf0O2OA2eAQzs"}', 2611854113);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 90, '', '{"type":"arrived","student":"s5","token":"yXsodsevjeewGxYeuhrpIanMVMGU0KTy9JCmJYF5T0Q"}', 710863748);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 91, '', '{"type":"arrived","student":"s6","token":"pwZf0FQqjVS9q7C6iQBmSHm6aXRloIG4xL0zr4UWqSw"}', 1883457744);
INSERT INTO three_armies.log VALUES ('session/w58vXf61gJoM', 13, '', '{"seq":13,"at":1880,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 96998428);
INSERT INTO three_armies.log VALUES ('session/w58vXf61gJoM', 14, '', '{"seq":14,"at":1947,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 2416693925);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 92, 'instructor:command-668', '{"type":"scheme-set","scheme":2}
{"type":"counting-begun"}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"SJXBJTQDKHWTSKMJCPGD","at":1767604295400}', 2640098404);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 96, '', '{"type":"roomed","room":"SGT8PN"}
{"type":"placed","student":"s1","place":{"room":"SGT8PN","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"SGT8PN","seat":"A2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"SGT8PN","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"SGT8PN","seat":"A1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"SGT8PN","seat":"P2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"SGT8PN","seat":"A3","role":"player"}}', 560976329);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 0, '', '{"type":"opened","code":"SGT8PN","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"K67P3J"}
{"type":"joined","member":"m1","token":"6qlkIsnEZzIRGeqrFhslLapF9nMVB--2jCNLhW464bQ"}', 1918267677);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 103, '', '{"type":"enrolled","room":"SGT8PN","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4","m6":"s5","m7":"s6"}}
{"type":"battle-set","room":"SGT8PN","number":1,"after":null,"step":"battles","earlier":0}', 2519097188);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 2, '', '{"type":"joined","member":"m2","token":"6U4oJR6zyOLavYDU0zuukctduI92OMYrXBdMT6jG7Ok"}
{"type":"joined","member":"m3","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}
{"type":"joined","member":"m4","token":"AxphFJWUac3W-EqKI6wie7Szk3Z5diUcVKgANAB_mKk"}
{"type":"joined","member":"m5","token":"5U-Ed1qsWJp0uiwcFt-uRomB1zDqnibf0O2OA2eAQzs"}
{"type":"joined","member":"m6","token":"yXsodsevjeewGxYeuhrpIanMVMGU0KTy9JCmJYF5T0Q"}
{"type":"joined","member":"m7","token":"pwZf0FQqjVS9q7C6iQBmSHm6aXRloIG4xL0zr4UWqSw"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"P2"}
{"type":"sat","member":"m7","seat":"A3"}', 1557112506);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 14, 'm1:nTlcpJwRfMd0-start', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true}}
{"type":"in-series","number":1,"keepsBots":true}
{"type":"begun","session":"IERYgyA3ssqn"}', 1365448262);
INSERT INTO three_armies.log VALUES ('session/IERYgyA3ssqn', 0, '', '{"format":"three-armies.record/1","id":"IERYgyA3ssqn","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"07:00","P2":"08:00","P3":"06:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A3","A1"],"officers":["P1","P2","P3"],"trick":"delay","hero":"P3"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m6","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 2063898341);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 105, '', '{"type":"played","room":"SGT8PN","session":"IERYgyA3ssqn","at":1767604295400,"scope":{"meeting":3}}', 3335031417);
INSERT INTO three_armies.log VALUES ('session/w58vXf61gJoM', 15, '', '{"seq":15,"at":2477,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 4117388226);
INSERT INTO three_armies.log VALUES ('session/IERYgyA3ssqn', 7, 'm1:command-669', '{"seq":7,"at":900,"type":"ended"}', 3192168196);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 17, '', '{"type":"over","result":{"trick":"delay","winner":null,"parts":{}}}', 4153856546);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 106, '', '{"type":"marked","session":"IERYgyA3ssqn"}', 2392418401);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 18, 'm2:command-670', '{"type":"readied","member":"m2","on":true}', 4056734836);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 19, 'm3:command-671', '{"type":"readied","member":"m3","on":true}', 1923820469);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 20, 'm4:command-672', '{"type":"readied","member":"m4","on":true}', 813739333);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 21, 'm5:command-673', '{"type":"readied","member":"m5","on":true}', 3018283652);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 22, 'm6:command-674', '{"type":"readied","member":"m6","on":true}', 1168024846);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 23, 'm7:command-675', '{"type":"readied","member":"m7","on":true}', 3338228431);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 107, '', '{"type":"placed","student":"s1","place":{"room":"SGT8PN","seat":"A1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"SGT8PN","seat":"P2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"SGT8PN","seat":"A3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"SGT8PN","seat":"P1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"SGT8PN","seat":"A2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"SGT8PN","seat":"P3","role":"player"}}
{"type":"battle-set","room":"SGT8PN","number":2,"after":"IERYgyA3ssqn","step":"battles","earlier":1}', 815877860);
INSERT INTO three_armies.log VALUES ('room/SGT8PN', 24, 'm1:x0peWx3NWJoY-start', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m3"}
{"type":"stood","member":"m4"}
{"type":"stood","member":"m5"}
{"type":"stood","member":"m6"}
{"type":"stood","member":"m7"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"A3"}
{"type":"sat","member":"m5","seat":"P1"}
{"type":"sat","member":"m6","seat":"A2"}
{"type":"sat","member":"m7","seat":"P3"}
{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true}}
{"type":"in-series","number":2,"keepsBots":true}
{"type":"begun","session":"f8z-HBR6x7TZ"}', 1875183899);
INSERT INTO three_armies.log VALUES ('session/f8z-HBR6x7TZ', 0, '', '{"format":"three-armies.record/1","id":"f8z-HBR6x7TZ","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"09:00","P2":"08:00","P3":"14:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"sets":true,"ambush":{"opening":"copied-promise","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"],"trick":"copy","hero":"P3"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m7","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m6","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m4","bot":false}', 1466546486);
INSERT INTO three_armies.log VALUES ('class/K67P3J', 114, '', '{"type":"played","room":"SGT8PN","session":"f8z-HBR6x7TZ","at":1767604297000,"scope":{"meeting":3}}', 103525068);
INSERT INTO three_armies.log VALUES ('session/f8z-HBR6x7TZ', 7, 'm5:command-676', '{"seq":7,"at":1600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":1600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":1600,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":1600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":3277,"fate":"arrive","until":null}
{"seq":11,"at":1600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":2680,"fate":"arrive","until":null}
{"seq":12,"at":1600,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":2747,"fate":"arrive","until":null}', 746514410);
INSERT INTO three_armies.names VALUES ('room/26HDGY', 'm1', 'Gil', DEFAULT, 2110915506);
INSERT INTO three_armies.names VALUES ('room/26HDGY', 'm2', 'Hua', DEFAULT, 2850561983);
INSERT INTO three_armies.names VALUES ('room/26HDGY', 'm3', 'Ida', DEFAULT, 3331555112);
INSERT INTO three_armies.names VALUES ('room/26HDGY', 'm4', 'Jon', DEFAULT, 96393531);
INSERT INTO three_armies.names VALUES ('room/GJX7MG', 'm1', 'Kit', DEFAULT, 2930258613);
INSERT INTO three_armies.names VALUES ('room/AGP883', 'm1', 'Ari', DEFAULT, 2393074987);
INSERT INTO three_armies.names VALUES ('room/AGP883', 'm2', 'Bea', DEFAULT, 3223168262);
INSERT INTO three_armies.names VALUES ('room/AGP883', 'm3', 'Col', DEFAULT, 2028040886);
INSERT INTO three_armies.names VALUES ('room/AGP883', 'm4', 'Dot', DEFAULT, 3705806965);
INSERT INTO three_armies.names VALUES ('room/AGP883', 'm5', 'Eno', DEFAULT, 1933482847);
INSERT INTO three_armies.names VALUES ('room/AGP883', 'm6', 'Fay', DEFAULT, 1167390280);
INSERT INTO three_armies.names VALUES ('room/VBWD68', 'm1', 'Bea', DEFAULT, 2257370901);
INSERT INTO three_armies.names VALUES ('room/5BTCX4', 'm2', 'Lea', DEFAULT, 3233508446);
INSERT INTO three_armies.names VALUES ('room/5BTCX4', 'm3', 'Moe', DEFAULT, 26936138);
INSERT INTO three_armies.names VALUES ('room/5BTCX4', 'm4', 'Noa', DEFAULT, 3062932762);
INSERT INTO three_armies.names VALUES ('room/5BTCX4', 'm5', 'Oli', DEFAULT, 2948873580);
INSERT INTO three_armies.names VALUES ('room/5BTCX4', 'm6', 'Pam', DEFAULT, 1306335653);
INSERT INTO three_armies.names VALUES ('room/5BTCX4', 'm7', 'Quy', DEFAULT, 1158371594);
INSERT INTO three_armies.names VALUES ('room/CWF5Z3', 'm2', 'Mae', DEFAULT, 86808459);
INSERT INTO three_armies.names VALUES ('room/CWF5Z3', 'm3', 'Nils', DEFAULT, 1733898126);
INSERT INTO three_armies.names VALUES ('room/CWF5Z3', 'm4', 'Omar', DEFAULT, 121675348);
INSERT INTO three_armies.names VALUES ('album/NQDB56', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603761300}', DEFAULT, 1099185968);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'NQDB56', 'holds', DEFAULT, 714789922);
INSERT INTO three_armies.names VALUES ('room/CWF5Z3', 'm5', 'Pia', DEFAULT, 1816540585);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 't1', 'Tam', DEFAULT, 3218918070);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 't2', 'lost', DEFAULT, 3389202670);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 't3', 'revoked', DEFAULT, 2292105296);
INSERT INTO three_armies.names VALUES ('room/CWF5Z3', 'm6', 'Rui', DEFAULT, 3234745976);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 's1', 'Lea', DEFAULT, 3711336937);
INSERT INTO three_armies.names VALUES ('room/CWF5Z3', 'm7', 'Sol', DEFAULT, 1009451947);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 's2', 'Ros', DEFAULT, 2239294593);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 's3', 'Sid', DEFAULT, 1817414983);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 'p1', 'Lea', DEFAULT, 1537405767);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'records', '8', DEFAULT, 4123305142);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Lea","id":"300","email":"lea@example.org","username":null,"section":"A"},"line":0,"link":"ytrGRzi3kxUCCgCTAJ_q9EiAn5GsFD4G","history":{"homework_3":[{"by":"owner","at":1767603768100,"action":"restart"}],"upload_1":[{"by":"owner","at":1767603768200,"uploaded":87.5}]},"uploaded":{"upload_1":87.5}}', DEFAULT, 2822583820);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'record r8', '{"id":"r8","pseudonyms":["s3"],"entry":{"name":"Sid","id":"307","email":"sid@example.org","username":null,"section":"B"},"line":7,"link":"d-OKbzQdufynn3GwXDf53qgWj2-xJGN6"}', DEFAULT, 636985070);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'record r2', '{"id":"r2","pseudonyms":["s4"],"entry":{"name":"Moe","id":"301","email":"moe@example.org","username":null,"section":"A"},"line":1,"link":"buZYtmmPN88cxjh30dHoPk3IxdGtcras","history":{"upload_1":[{"by":"owner","at":1767603768200,"excused":true}]},"adjustments":{"upload_1":{"excused":true}}}', DEFAULT, 1311999557);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'record r7', '{"id":"r7","pseudonyms":["s2"],"entry":{"name":"Ros","id":"306","email":"ros@example.org","username":null,"section":"B"},"line":6,"link":"dKjG_-_ogiu7oulgPbkQErz52j9hj0YU","uploaded":{"upload_1":55},"history":{"upload_1":[{"by":"owner","at":1767603768200,"uploaded":40},{"by":"owner","at":1767603768500,"uploaded":55}],"meeting_1":[{"by":"t1","at":1767603768900,"understanding":72.5}]},"adjustments":{"meeting_1":{"understanding":72.5}}}', DEFAULT, 649045931);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 's4', 'Moe', DEFAULT, 3918940221);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'record r3', '{"id":"r3","pseudonyms":["s5"],"entry":{"name":"Noa","id":"302","email":"noa@example.org","username":null,"section":"A"},"line":2,"link":"p-fmsG_sXtaZB_fJe8Z277zpjmlKTX0y"}', DEFAULT, 1023357722);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 's5', 'Noa', DEFAULT, 3520928717);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'record r4', '{"id":"r4","pseudonyms":["s6"],"entry":{"name":"Oli","id":"303","email":"oli@example.org","username":null,"section":"A"},"line":3,"link":"BgipMLVYC-C--HWzJuU-w3zRCpTUeu1A"}', DEFAULT, 3425373148);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 's6', 'Oli', DEFAULT, 2991182043);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'record r5', '{"id":"r5","pseudonyms":["s7"],"entry":{"name":"Pam","id":"304","email":"pam@example.org","username":null,"section":"A"},"line":4,"link":"zrpIF3wGKC8FwHOG8x8Ef22Q__2TXqP1"}', DEFAULT, 3432482830);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 's7', 'Pam', DEFAULT, 714123122);
INSERT INTO three_armies.names VALUES ('roster/NQDB56', 'record r6', '{"id":"r6","pseudonyms":["s8"],"entry":{"name":"Quy","id":"305","email":"quy@example.org","username":null,"section":"A"},"line":5,"link":"Sf5W9d_2HPXtCYApDS7DextNGlefHd7T"}', DEFAULT, 2869354954);
INSERT INTO three_armies.names VALUES ('class/NQDB56', 's8', 'Quy', DEFAULT, 2641779132);
INSERT INTO three_armies.names VALUES ('snapshot/NQDB56', 'head', '{"version":"7 code link passphrase rehearsal students absent left deleted arrived locked listedOnly linksOnly settings rooms members round played expired keepDays meeting term plan lessons assignments attempts attemptRooms unscored worksheets earlierWork people portfolio shelves marking warmUp missions discussions quizzes","length":110,"sizes":[7933,1319]}', DEFAULT, 3540377454);
INSERT INTO three_armies.names VALUES ('snapshot/NQDB56', '110/0/0', '{"$":"parent","of":{"length":110,"size":13058,"last":"{\"type\":\"played\",\"room\":\"6YTS4C\",\"session\":\"kICyZ2qon5Y1\",\"at\":1767603770600,\"scope\":{\"meeting\":3}}","state":{"$":"parent","of":{"code":"NQDB56","link":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs","passphrase":"","rehearsal":null,"students":{"$":"map","entries":[["s1",{"token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI","place":{"room":"6YTS4C","seat":"P1","role":"player"}}],["s4",{"token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro","place":{"room":"6YTS4C","seat":"P2","role":"player"}}],["s5",{"token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU","place":{"room":"6YTS4C","seat":"P3","role":"player"}}],["s6",{"token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y","place":{"room":"6YTS4C","seat":"A1","role":"player"}}],["s7",{"token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE","place":{"room":"6YTS4C","seat":"A2","role":"player"}}],["s8",{"token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg","place":{"room":"6YTS4C","seat":"A3","role":"player"}}]]},"absent":{"$":"map","entries":[["s2","b_nYAdWwtV493HikRKnJzAR4JK_KJ_XOa56GJrrocJI"],["s3","MQxRFr8bBSoL8eEbEn4EzLdkbIhSAsXq-xZNDAUwh6Y"]]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":8,"locked":false,"listedOnly":false,"linksOnly":false,"settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"},"rooms":["6YTS4C"],"members":{"$":"map","entries":[["6YTS4C",{"$":"map","entries":[["m2","s1"],["m3","s4"],["m4","s5"],["m5","s6"],["m6","s7"],["m7","s8"]]}]]},"round":3,"played":[{"round":3,"room":"6YTS4C","session":"kICyZ2qon5Y1","at":1767603770600,"lesson":null,"gone":false,"roomNumber":1,"night":1}],"expired":{"$":"map","entries":[]},"keepDays":null,"meeting":3,"term":{"ended":[{"protocol":"raft","began":1767603763800,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true}}},{"protocol":"raft","began":1767603764800,"marks":{"s2":{"participation":100,"understanding":0,"ungraded":true}},"unmarked":["s3"]}],"began":1767603770600,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":8,"2":8},"ticketQuestions":{},"counted":{"1":{},"2":{},"3":{}}},"plan":{"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"at":1,"slide":0,"beat":0,"since":1767603770600,"round":3,"held":null,"finished":["0"],"previous":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ"},"lessons":{"$":"map","entries":[]},"assignments":[{"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":null,"until":1767643200000,"open":true,"gone":false,"required":true,"deadlines":[{"section":"B","until":1769904000000}]},{"task":{"kind":"own","count":1,"sealed":true},"questions":[{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"a","explanation":{"text":"","misconceptions":{}},"alsoRight":["b"],"corrections":1}],"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"task":{"kind":"course","items":["one-general"],"concepts":[]},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true,"restarted":["p1"]}],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[[3,{"$":"map","entries":[]}]]},"unscored":{"$":"map","entries":[["256AYS",3]]},"worksheets":{"$":"map","entries":[[1,{"$":"map","entries":[["p1",{"assignment":1,"person":"p1","at":1767603766500,"tokens":["G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20"],"solved":["two-leaders","raft-workshop"]}]]}],[2,{"$":"map","entries":[["p1",{"assignment":2,"person":"p1","at":1767603766700,"tokens":["G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20"],"solved":[]}]]}],[3,{"$":"map","entries":[]}]]},"earlierWork":{"$":"map","entries":[]},"people":1,"portfolio":{"$":"line","line":1,"size":5},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["-809IdFacn8N",{"scope":{"assignment":3},"marked":false}],["kICyZ2qon5Y1",{"scope":{"meeting":3},"marked":false}]]},"gradeBy":"understanding","leftOut":[],"changes":21,"uploads":[{"id":"upload_1","title":"实验 1","weight":3,"missingIsZero":true,"outOf":40},{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40,"gone":true}]}},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"missions":{"$":"map","entries":[["6YTS4C",{"type":"mission-set","room":"6YTS4C","number":1,"after":null,"campaign":true,"road":"JQCRX","clock":"relaxed"}]]},"discussions":[],"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"voting","seed":"a1a0dc09996d4d0e1337"}]],["ticket-2-s2",[{"concept":"voting","seed":"69a6871ff2cb40adc3af"}]],["homework-1-p1",[{"concept":"voting","seed":"a1f11eb9e09303912edb"}]],["homework-2-p1",[{"own":0}]]]},"sections":{"$":"parent","of":{"added":["夜班"],"renamed":{"$":"map","entries":[["C","夜班"]]},"moved":{"$":"map","entries":[["r8","夜班"]]},"changes":3}},"team":[{"id":"t1","role":"marker","sections":["B"],"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false},{"id":"t2","role":"co-instructor","sections":null,"link":"jetECYVfgzM_z7qU5pV-DV731rlSTy89zGOMuLVpmJ4","revoked":false},{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":true},{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":true}],"sittings":[{"meeting":1,"section":"A"},{"meeting":1,"section":"B"},{"meeting":2,"section":"A"}],"namedWarmUps":{"$":"map","entries":[]},"tallies":{"$":"map","entries":[]},"plans":{"$":"map","entries":[[1,[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}]]]},"keyCorrections":[{"by":"owner","at":1767603767900,"column":"homework_2"}]}},"commands":["instructor:command-58","instructor:command-59","instructor:command-60","instructor:command-61","instructor:command-62","instructor:command-63","instructor:command-64","s1:command-65","instructor:command-66","s1:command-67","s1:command-68","instructor:command-69","instructor:command-70","instructor:command-71","s2:command-72","instructor:command-73","s2:command-74","s2:command-75","instructor:command-76","instructor:command-77","instructor:command-78","instructor:command-79","instructor:command-80","instructor:command-81","instructor:command-82","instructor:command-83","instructor:command-84","instructor:command-85"],"homework":[{"assignment":1,"title":null,"until":1767643200000,"open":true,"deadlines":[{"section":"B","until":1769904000000}],"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"attempts":1,"scored":1,"done":3},{"assignment":2,"title":null,"until":null,"open":true,"task":{"kind":"own","count":1,"sealed":true},"attempts":1,"scored":1,"done":1},{"assignment":3,"title":null,"until":null,"open":true,"task":{"kind":"course","items":["one-general"],"concepts":[]},"attempts":0,"scored":0,"done":0}],"people":{"$":"set","values":["p1"]}}}', DEFAULT, 3197536810);
INSERT INTO three_armies.names VALUES ('roster/ECEQ8S', 'record r5', '{"id":"r5","pseudonyms":["s1"],"apart":true,"link":"7MM6q3NYGbaZaa61Qz5hDLbrojR3DpF1","account":{"person":"vBiXcg9jV_afpERVnYAV0j1Pa-ILk93fh4uf6oFkLiE","label":"guest@example.edu"}}', DEFAULT, 1223682691);
INSERT INTO three_armies.names VALUES ('roster/ECEQ8S', 'waiting bUszKhs67igYkM7E28mVjjLXIcMHCWjZPLyI6O8I_w0', '{"person":"bUszKhs67igYkM7E28mVjjLXIcMHCWjZPLyI6O8I_w0","name":"Dua","label":"d.lee@example.edu","identifiers":[{"value":"d.lee@example.edu"}]}', DEFAULT, 3235718438);
INSERT INTO three_armies.names VALUES ('room/W534NA', 'm1', 'Gwen', DEFAULT, 1864607586);
INSERT INTO three_armies.names VALUES ('room/W534NA', 'm2', 'Hugo', DEFAULT, 4150346720);
INSERT INTO three_armies.names VALUES ('room/W534NA', 'm3', 'Iris', DEFAULT, 189567076);
INSERT INTO three_armies.names VALUES ('room/W534NA', 'm4', 'Jude', DEFAULT, 1086968491);
INSERT INTO three_armies.names VALUES ('room/W534NA', 'm5', 'Kofi', DEFAULT, 421031524);
INSERT INTO three_armies.names VALUES ('room/W534NA', 'm6', 'Lena', DEFAULT, 3385762719);
INSERT INTO three_armies.names VALUES ('album/PX4SQY', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603869500}', DEFAULT, 1275980004);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'PX4SQY', 'holds', DEFAULT, 3495138722);
INSERT INTO three_armies.names VALUES ('roster/PX4SQY', 'records', '6', DEFAULT, 3375214456);
INSERT INTO three_armies.names VALUES ('roster/PX4SQY', 'record r1', '{"id":"r1","pseudonyms":["s1"],"entry":{"name":"Mae","id":"500","email":"mae@example.org","username":null},"line":0}', DEFAULT, 662337023);
INSERT INTO three_armies.names VALUES ('roster/PX4SQY', 'record r3', '{"id":"r3","pseudonyms":["s3"],"entry":{"name":"Omar","id":"502","email":"omar@example.org","username":null},"line":2}', DEFAULT, 3063969065);
INSERT INTO three_armies.names VALUES ('roster/PX4SQY', 'record r4', '{"id":"r4","pseudonyms":["s4"],"entry":{"name":"Pia","id":"503","email":"pia@example.org","username":null},"line":3}', DEFAULT, 2868449735);
INSERT INTO three_armies.names VALUES ('roster/PX4SQY', 'record r5', '{"id":"r5","pseudonyms":["s5"],"entry":{"name":"Rui","id":"504","email":"rui@example.org","username":null},"line":4}', DEFAULT, 1930308702);
INSERT INTO three_armies.names VALUES ('roster/PX4SQY', 'record r6', '{"id":"r6","pseudonyms":["s6"],"entry":{"name":"Sol","id":"505","email":"sol@example.org","username":null},"line":5}', DEFAULT, 9172815);
INSERT INTO three_armies.names VALUES ('snapshot/NQDB56', '110/1/0', '[["meeting 1",{"$":"map","entries":[["s1",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"current-term-refused","source":{"kind":"question","topic":"voting","seed":"a1a0dc09996d4d0e1337","option":"reply-stale"},"ticket":true}],"activities":{"warm-up two-leaders":true,"ticket":true},"solutions":{"warm-up two-leaders":["tA","vAB1","oA","tC","vCA1","oC"]}}]]}],["meeting 2",{"$":"map","entries":[["s2",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"69a6871ff2cb40adc3af","option":"reply-granted"},"ticket":true}],"activities":{"warm-up two-leaders":true,"ticket":true},"solutions":{"warm-up two-leaders":["tA","vAB1","oA","tC","vCA1","oC"]}}]]}],["assignment 1",{"$":"map","entries":[["p1",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"a1f11eb9e09303912edb","option":"reply-granted"}}],"activities":{"homework":true,"homework end":true}}]]}],["assignment 2",{"$":"map","entries":[["p1",{"evidence":[{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":0,"option":"a"}}],"activities":{"homework":true,"homework end":true}}]]}],["assignment 3",{"$":"map","entries":[]}]]', DEFAULT, 3237367920);
INSERT INTO three_armies.names VALUES ('album/YSSYTR', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603793100}', DEFAULT, 3469372889);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'YSSYTR', 'holds', DEFAULT, 2183784318);
INSERT INTO three_armies.names VALUES ('ties/ECEQ8S', 'D3mgpYkrLz8J98crpwTZh5-lyYOpREW-akhT4RpD3mQ', '{"person":"bmjl3_NuuH5_8k5TxhBVWWRkr2Y0DfSSa9D8J3yy4OQ","label":"owner@staff.example.edu","salt":"wrxccDorpakCGLmeA5h7T23ZoB3CWrdz","link":"D3mgpYkrLz8J98crpwTZh5-lyYOpREW-akhT4RpD3mQ"}', DEFAULT, 2860508847);
INSERT INTO three_armies.names VALUES ('class/YSSYTR', 's1', 'Cam Young', DEFAULT, 1377188564);
INSERT INTO three_armies.names VALUES ('person/bmjl3_NuuH5_8k5TxhBVWWRkr2Y0DfSSa9D8J3yy4OQ', 'ECEQ8S', 'ECEQ8S', DEFAULT, 298207355);
INSERT INTO three_armies.names VALUES ('class/YSSYTR', 's2', 'Dev Adler', DEFAULT, 1414072655);
INSERT INTO three_armies.names VALUES ('roster/YSSYTR', 'records', '3', DEFAULT, 3523559500);
INSERT INTO three_armies.names VALUES ('roster/YSSYTR', 'record r1', '{"id":"r1","pseudonyms":["s1"],"entry":{"name":"Cam Young","family":"Young","id":"400","email":"400@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"line":0,"uploaded":{"upload_1":68},"points":{"upload_1":17},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":85},{"by":"owner","at":1767603796800,"uploaded":68}]}}', DEFAULT, 3043754726);
INSERT INTO three_armies.names VALUES ('roster/YSSYTR', 'record r2', '{"id":"r2","pseudonyms":["s2"],"entry":{"name":"Dev Adler","family":"Adler","id":"401","email":"401@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"uploaded":{"upload_1":104},"points":{"upload_1":26},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":130},{"by":"owner","at":1767603796800,"uploaded":104}]}}', DEFAULT, 4067564893);
INSERT INTO three_armies.names VALUES ('roster/YSSYTR', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Ela Moss","family":"Moss","id":"402","email":"402@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"line":1,"uploaded":{"upload_1":50},"points":{"upload_1":null},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":50}]}}', DEFAULT, 3134542212);
INSERT INTO three_armies.names VALUES ('album/GFGKMT', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603798700}', DEFAULT, 4023601040);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'GFGKMT', 'holds', DEFAULT, 351724874);
INSERT INTO three_armies.names VALUES ('room/N3P5QA', 'm1', 'Xia', DEFAULT, 3520000864);
INSERT INTO three_armies.names VALUES ('room/N3P5QA', 'm2', 'Yul', DEFAULT, 258654823);
INSERT INTO three_armies.names VALUES ('room/N3P5QA', 'm3', 'Zed', DEFAULT, 1951780845);
INSERT INTO three_armies.names VALUES ('room/N3P5QA', 'm4', 'Ash', DEFAULT, 3274221200);
INSERT INTO three_armies.names VALUES ('room/N3P5QA', 'm5', 'Bix', DEFAULT, 1368710086);
INSERT INTO three_armies.names VALUES ('room/DJQN3A', 'm1', 'Tia', DEFAULT, 3873103818);
INSERT INTO three_armies.names VALUES ('room/DJQN3A', 'm2', 'Udo', DEFAULT, 4071529575);
INSERT INTO three_armies.names VALUES ('room/DJQN3A', 'm3', 'Val', DEFAULT, 704032369);
INSERT INTO three_armies.names VALUES ('room/DJQN3A', 'm4', 'Wen', DEFAULT, 276216958);
INSERT INTO three_armies.names VALUES ('room/XAMZTA', 'm1', 'Udo', DEFAULT, 1485489771);
INSERT INTO three_armies.names VALUES ('class/ECEQ8S', 't1', 'helper', DEFAULT, 3519483504);
INSERT INTO three_armies.names VALUES ('ties/ECEQ8S', '9d69V5si_c_swxqN2wdzTENUQDFlEwllGcNRMShms1o', '{"person":"XN6aqkcajw0RNvJ1LNbyUhXianwyANjUMQsobwkymRo","label":"helper@staff.example.edu","salt":"EI-PwQnyK3OO8gr39JZirj370gvUHvbQ","link":"9d69V5si_c_swxqN2wdzTENUQDFlEwllGcNRMShms1o"}', DEFAULT, 3036568468);
INSERT INTO three_armies.names VALUES ('person/XN6aqkcajw0RNvJ1LNbyUhXianwyANjUMQsobwkymRo', 'ECEQ8S', 'ECEQ8S', DEFAULT, 655148184);
INSERT INTO three_armies.names VALUES ('class/ECEQ8S', 't2', 'leaver', DEFAULT, 842985450);
INSERT INTO three_armies.names VALUES ('roster/ECEQ8S', 'record r4', '{"id":"r4","pseudonyms":[],"entry":{"name":"Dua","id":"603","email":"dua@example.edu","username":null},"line":3,"link":"qkMS7dj6UtEttiehWnTOCHbFguzearsr"}', DEFAULT, 3678630156);
INSERT INTO three_armies.names VALUES ('class/ECEQ8S', 's1', '明 李', DEFAULT, 3097732718);
INSERT INTO three_armies.names VALUES ('roster/ECEQ8S', 'records', '5', DEFAULT, 379899294);
INSERT INTO three_armies.names VALUES ('roster/ECEQ8S', 'record r1', '{"id":"r1","pseudonyms":[],"entry":{"name":"Ana","id":"600","email":"ana@example.edu","username":null},"line":0,"link":"WaMyMim-y3pQAcOwEo7y0I-jOA6yLimu","account":{"person":"EPgtq0MSbJU3kLjsjfZvyOFPwJ-JZoXR7PNkT2L6Myg","label":"Ana@example.edu"}}', DEFAULT, 4253663444);
INSERT INTO three_armies.names VALUES ('roster/ECEQ8S', 'record r2', '{"id":"r2","pseudonyms":[],"entry":{"name":"Ben","id":"601","email":"ben@example.edu","username":null},"line":1,"link":"tIPcv4XlbNwG_biBcVjhHjSyD93mIUQv","account":{"person":"zDUQXPlsw-CxPFi6GiVo0Q8BOBgcgXfKQl0Y1psArEo","label":"601"}}', DEFAULT, 3716846501);
INSERT INTO three_armies.names VALUES ('roster/ECEQ8S', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Cho","id":"602","email":"cho@example.edu","username":null},"line":2,"link":"w6DqXuNTEIdt1npYkmpn6DJj6MOOHLCy","account":{"person":"TuxecAPytVxmSsT4xTZ6B9Hpcl4WUF4GIJvcsjEHD5k","label":"cho@example.edu"}}', DEFAULT, 1916140471);
INSERT INTO three_armies.names VALUES ('class/PX4SQY', 's1', 'Mae', DEFAULT, 1387765922);
INSERT INTO three_armies.names VALUES ('class/PX4SQY', 's2', 'Nils', DEFAULT, 1752468958);
INSERT INTO three_armies.names VALUES ('class/PX4SQY', 's3', 'Omar', DEFAULT, 3728006937);
INSERT INTO three_armies.names VALUES ('class/PX4SQY', 's4', 'Pia', DEFAULT, 1092440544);
INSERT INTO three_armies.names VALUES ('class/PX4SQY', 's5', 'Rui', DEFAULT, 2538961233);
INSERT INTO three_armies.names VALUES ('class/PX4SQY', 's6', 'Sol', DEFAULT, 292579298);
INSERT INTO three_armies.names VALUES ('roster/PX4SQY', 'record r2', '{"id":"r2","pseudonyms":["s2"],"entry":{"name":"Nils","id":"501","email":"nils@example.org","username":null},"line":1,"history":{"meeting_1":[{"by":"owner","at":1767603931900,"action":"excuse"}]}}', DEFAULT, 4236526987);
INSERT INTO three_armies.names VALUES ('room/7FAPT2', 'm1', 'Abi', DEFAULT, 2657140205);
INSERT INTO three_armies.names VALUES ('room/7FAPT2', 'm2', 'Bram', DEFAULT, 2147153960);
INSERT INTO three_armies.names VALUES ('room/7FAPT2', 'm3', 'Cleo', DEFAULT, 2428528314);
INSERT INTO three_armies.names VALUES ('room/7FAPT2', 'm4', 'Dara', DEFAULT, 4210119801);
INSERT INTO three_armies.names VALUES ('room/7FAPT2', 'm5', 'Emre', DEFAULT, 2271665604);
INSERT INTO three_armies.names VALUES ('room/7FAPT2', 'm6', 'Fumi', DEFAULT, 3315511545);
INSERT INTO three_armies.names VALUES ('album/K67P3J', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767604070600}', DEFAULT, 2698143983);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'K67P3J', 'holds', DEFAULT, 3107571517);
INSERT INTO three_armies.names VALUES ('roster/K67P3J', 'records', '7', DEFAULT, 2672676371);
INSERT INTO three_armies.names VALUES ('class/Y38QMA', 's2', '王本', DEFAULT, 3445052279);
INSERT INTO three_armies.names VALUES ('class/K67P3J', 's1', 'Tess', DEFAULT, 1723363350);
INSERT INTO three_armies.names VALUES ('roster/K67P3J', 'record r2', '{"id":"r2","pseudonyms":["s2"],"entry":{"name":"Udo","id":"701","email":"udo@example.org","username":null},"line":1}', DEFAULT, 3894436647);
INSERT INTO three_armies.names VALUES ('class/K67P3J', 's2', 'Udo', DEFAULT, 4200190310);
INSERT INTO three_armies.names VALUES ('roster/K67P3J', 'record r3', '{"id":"r3","pseudonyms":["s3"],"entry":{"name":"Vera","id":"702","email":"vera@example.org","username":null},"line":2}', DEFAULT, 1399397745);
INSERT INTO three_armies.names VALUES ('class/K67P3J', 's3', 'Vera', DEFAULT, 1809537439);
INSERT INTO three_armies.names VALUES ('roster/K67P3J', 'record r4', '{"id":"r4","pseudonyms":["s4"],"entry":{"name":"Wen","id":"703","email":"wen@example.org","username":null},"line":3}', DEFAULT, 2166984059);
INSERT INTO three_armies.names VALUES ('class/K67P3J', 's4', 'Wen', DEFAULT, 411169151);
INSERT INTO three_armies.names VALUES ('roster/K67P3J', 'record r5', '{"id":"r5","pseudonyms":["s5"],"entry":{"name":"Xia","id":"704","email":"xia@example.org","username":null},"line":4}', DEFAULT, 1095149773);
INSERT INTO three_armies.names VALUES ('class/K67P3J', 's5', 'Xia', DEFAULT, 314035567);
INSERT INTO three_armies.names VALUES ('roster/K67P3J', 'record r6', '{"id":"r6","pseudonyms":["s6"],"entry":{"name":"Yuri","id":"705","email":"yuri@example.org","username":null},"line":5}', DEFAULT, 550301638);
INSERT INTO three_armies.names VALUES ('class/K67P3J', 's6', 'Yuri', DEFAULT, 1904800568);
INSERT INTO three_armies.names VALUES ('room/SGT8PN', 'm2', 'Tess', DEFAULT, 3090001075);
INSERT INTO three_armies.names VALUES ('room/SGT8PN', 'm3', 'Udo', DEFAULT, 2933646059);
INSERT INTO three_armies.names VALUES ('room/SGT8PN', 'm4', 'Vera', DEFAULT, 786417452);
INSERT INTO three_armies.names VALUES ('room/SGT8PN', 'm5', 'Wen', DEFAULT, 1275314930);
INSERT INTO three_armies.names VALUES ('room/SGT8PN', 'm6', 'Xia', DEFAULT, 1022733698);
INSERT INTO three_armies.names VALUES ('roster/K67P3J', 'record r7', '{"id":"r7","pseudonyms":["s7"],"entry":{"name":"Zed","id":"706","email":"zed@example.org","username":null},"line":6}', DEFAULT, 3399226738);
INSERT INTO three_armies.names VALUES ('class/K67P3J', 's7', 'Zed', DEFAULT, 3073176034);
INSERT INTO three_armies.names VALUES ('snapshot/K67P3J', 'head', '{"version":"7 code link passphrase rehearsal students absent left deleted arrived locked listedOnly linksOnly settings rooms members round played expired keepDays meeting term plan lessons assignments attempts attemptRooms unscored worksheets earlierWork people portfolio shelves marking warmUp missions discussions quizzes","length":69,"sizes":[7532,12185]}', DEFAULT, 3309417142);
INSERT INTO three_armies.names VALUES ('snapshot/K67P3J', '69/0/0', '{"$":"parent","of":{"length":69,"size":20382,"last":"{\"type\":\"stepped\",\"step\":5,\"slide\":0,\"campaign\":true,\"roads\":\"HQFVCCZDSDTDDQGHMTWF\",\"at\":1767604181500}","state":{"$":"parent","of":{"code":"K67P3J","link":"6qlkIsnEZzIRGeqrFhslLapF9nMVB--2jCNLhW464bQ","passphrase":"","rehearsal":null,"students":{"$":"map","entries":[["s1",{"token":"6U4oJR6zyOLavYDU0zuukctduI92OMYrXBdMT6jG7Ok","place":{"room":"HFRCZG","seat":"A1","role":"player"}}],["s2",{"token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M","place":{"room":"HFRCZG","seat":"P2","role":"player"}}],["s3",{"token":"AxphFJWUac3W-EqKI6wie7Szk3Z5diUcVKgANAB_mKk","place":{"room":"HFRCZG","seat":"A3","role":"player"}}],["s4",{"token":"5U-Ed1qsWJp0uiwcFt-uRomB1zDqnibf0O2OA2eAQzs","place":{"room":"HFRCZG","seat":"P1","role":"player"}}],["s5",{"token":"yXsodsevjeewGxYeuhrpIanMVMGU0KTy9JCmJYF5T0Q","place":{"room":"HFRCZG","seat":"A2","role":"player"}}],["s6",{"token":"pwZf0FQqjVS9q7C6iQBmSHm6aXRloIG4xL0zr4UWqSw","place":{"room":"HFRCZG","seat":"P3","role":"player"}}],["s7",{"token":"7vnU3fF-e2_thYUGL1D9TJF8nLTpKsGgjpvVhSl5lbA","place":null}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":7,"locked":false,"listedOnly":false,"linksOnly":false,"settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"},"rooms":["HFRCZG"],"members":{"$":"map","entries":[["HFRCZG",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s3"],["m5","s4"],["m6","s5"],["m7","s6"]]}]]},"round":1,"played":[{"round":1,"room":"HFRCZG","session":"JpPYRU9snyKp","at":1767604072100,"lesson":null,"gone":false,"roomNumber":1,"battle":1,"activity":"play battles"},{"round":1,"room":"HFRCZG","session":"8GImPlppnDjp","at":1767604165000,"lesson":null,"gone":false,"roomNumber":1,"battle":2,"activity":"play battles"}],"expired":{"$":"map","entries":[]},"keepDays":null,"meeting":1,"term":{"ended":[],"began":1767604072100,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":8},"ticketQuestions":{},"schemes":{"1":{"scheme":2}},"counted":{"1":{"play battles":true}},"ticketConcepts":{"1":["promising"]}},"plan":{"steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","sets":true},{"kind":"discuss","minutes":null,"id":"discuss"},{"kind":"vote","minutes":null,"id":"vote","question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"ticket","minutes":null,"id":"ticket","concepts":["promising"]},{"kind":"end","minutes":null,"id":"end"}],"at":5,"slide":0,"beat":0,"since":1767604181500,"round":1,"held":null,"finished":["arrive","battles","discuss","vote","ticket"],"previous":null,"campaign":true,"roads":"HQFVCCZDSDTDDQGHMTWF"},"lessons":{"$":"map","entries":[]},"assignments":[],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"earlierWork":{"$":"map","entries":[]},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":1,"size":6}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["JpPYRU9snyKp",{"scope":{"meeting":1},"marked":true}],["8GImPlppnDjp",{"scope":{"meeting":1},"marked":true}]]},"gradeBy":"understanding","leftOut":[],"changes":19}},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"missions":{"$":"map","entries":[]},"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"discuss","question":{"concept":"reporting","prompt":{"form":"report","n":3},"position":{"armies":3,"seat":"A2","letters":[{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"},{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"},{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}],"votes":[{"n":1,"value":"06:00"}],"notebook":null},"options":[{"id":"report-3-06:00","kind":"report","accepted":{"n":3,"value":"06:00"}},{"id":"report-1-06:00","kind":"report","accepted":{"n":1,"value":"06:00"}},{"id":"report-nothing","kind":"report","accepted":null}],"key":"report-1-06:00","explanation":{"reason":{"code":"last-vote","pair":{"n":1,"value":"06:00"}},"misconceptions":{"report-nothing":"report-nothing","report-3-06:00":"report-promised-number"},"witnesses":null}},"origin":{"session":"JpPYRU9snyKp","seq":58,"at":33600,"seat":"A2","what":"correct","rule":null,"students":["s2"],"similar":false},"table":[{"n":1,"value":"06:00","officer":"P1","cells":[{"general":"A1","state":"refused","blow":"late"},{"general":"A2","state":"accepted","promise":{"report":null}},{"general":"A3","promise":{"report":null},"state":"refused"}],"blow":"late"},{"n":2,"value":null,"officer":"P2","cells":[{"general":"A1","state":"refused"},{"general":"A2","state":"refused"},{"general":"A3","state":"refused"}]},{"n":3,"value":"08:00","officer":"P3","cells":[{"general":"A1","state":"accepted","promise":{"report":null}},{"general":"A2","state":"accepted"},{"general":"A3","state":"accepted","promise":{"report":null}}],"verdict":"chosen","provers":["P3"]}],"since":1767604180200,"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]},"film":{"before":["opening",0,"pause"],"after":["move",1,2,3,4,5,"charge"]},"shot":null}},{"$":"parent","of":{"number":2,"meeting":1,"step":"vote","question":{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}},"origin":null,"stage":"first-vote","first":{"$":"map","entries":[["s1","b"]]},"second":{"$":"map","entries":[]}}}]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"f3203d7a73bf183ec596"},{"concept":"promising","seed":"f6e58f761d6cb9e45fe1"}]]]},"battles":{"$":"map","entries":[["HFRCZG",{"type":"battle-set","room":"HFRCZG","number":2,"after":"JpPYRU9snyKp","step":"battles","earlier":1}]]},"turnout":[{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"play battles","done":true},{"type":"participated","scope":{"meeting":1},"who":["s5"],"activity":"play battles","done":true},{"type":"participated","scope":{"meeting":1},"who":["s3"],"activity":"play battles","done":true},{"type":"participated","scope":{"meeting":1},"who":["s4"],"activity":"play battles","done":true},{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"play battles","done":true},{"type":"participated","scope":{"meeting":1},"who":["s6"],"activity":"play battles","done":true}],"closed":{"$":"map","entries":[["play battles",["s1","s2","s3","s4","s5","s6"]],["vote 1",["s1","s2","s3","s4","s5","s6"]],["vote 2",["s1","s2","s3","s4","s5","s6"]],["ticket",["s1","s2","s3","s4","s5","s6","s7"]]]}}},"commands":["instructor:command-329","instructor:command-368","instructor:command-369","instructor:command-370","s1:command-371","instructor:command-372","s1:command-373","s1:command-374","s1:command-375","s1:command-376","instructor:command-377"],"homework":[],"people":{"$":"set","values":[]}}}', DEFAULT, 331184916);
INSERT INTO three_armies.names VALUES ('snapshot/K67P3J', '69/1/0', '[["s1",{"evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":24,"seat":"P1","decision":"move 3","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A2","n":1,"kind":"promise","accepted":null},{"from":"A3","n":1,"kind":"promise","accepted":null}]}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"8GImPlppnDjp","seq":18,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"f3203d7a73bf183ec596","option":"promise-4-nothing"},"ticket":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"f6e58f761d6cb9e45fe1","option":"reject-4-1-07:00"},"ticket":true}],"activities":{"play battles":true,"vote 2":true,"ticket":true}}],["s3",{"evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":83,"seat":"P3","decision":"move 3","command":{"type":"accept","to":["A1"],"n":3,"value":"08:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":3,"kind":"promise","accepted":null},{"from":"A3","n":3,"kind":"promise","accepted":null}]}},"practice":true}],"activities":{"play battles":true}}],["s4",{"evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":20,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":55,"seat":"A1","decision":"answer yy7z96swqcsr","command":{"type":"answer","re":"yy7z96swqcsr","entry":{"promised":3,"accepted":null},"reply":{"id":"7m53an79ps4v","from":"A1","to":"P3","n":3,"re":"yy7z96swqcsr","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"yy7z96swqcsr","from":"P3","to":"A1","kind":"prepare","n":3}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":73,"seat":"A1","decision":"answer yhsxyxnkq6vb","command":{"type":"answer","re":"yhsxyxnkq6vb","entry":{"promised":3,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":75,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":98,"seat":"A1","decision":"answer 26nygqtcy1ce","command":{"type":"answer","re":"26nygqtcy1ce","entry":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"sqp8b98s3ts9","from":"A1","to":"P3","n":3,"re":"26nygqtcy1ce","kind":"accepted","value":"08:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"26nygqtcy1ce","from":"P3","to":"A1","kind":"accept","n":3,"value":"08:00"}},"practice":true},{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"8GImPlppnDjp","seq":22,"seat":"P1","decision":"move 3","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A2","n":1,"kind":"promise","accepted":null},{"from":"A1","n":1,"kind":"promise","accepted":null}]}},"practice":true}],"activities":{"play battles":true}}],["s2",{"evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":14,"seat":"A2","decision":"answer hpzt2x6tgen5","command":{"type":"answer","re":"hpzt2x6tgen5","entry":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":34,"seat":"A2","decision":"answer mk0zm0nm06t6","command":{"type":"answer","re":"mk0zm0nm06t6","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}},"practice":true},{"concept":"reporting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":59,"seat":"A2","decision":"answer beakkjw1pva7","command":{"type":"answer","re":"beakkjw1pva7","entry":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5x1rs5g30k9f","from":"A2","to":"P3","n":3,"re":"beakkjw1pva7","kind":"promise","accepted":{"n":1,"value":"06:00"}}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"letters":[]},"letter":{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":77,"seat":"A2","decision":"answer 70y4nqbzzy0k","command":{"type":"answer","re":"70y4nqbzzy0k","entry":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"letters":[]},"letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":110,"seat":"A2","decision":"answer kk25pr667e3k","command":{"type":"answer","re":"kk25pr667e3k","entry":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"vm6apw7vp1vm","from":"A2","to":"P3","n":3,"re":"kk25pr667e3k","kind":"accepted","value":"08:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"letters":[]},"letter":{"id":"kk25pr667e3k","from":"P3","to":"A2","kind":"accept","n":3,"value":"08:00"}},"practice":true}],"activities":{"play battles":true}}],["s6",{"evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":17,"seat":"A3","decision":"answer ks4dfn2kw2d2","command":{"type":"answer","re":"ks4dfn2kw2d2","entry":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":63,"seat":"A3","decision":"answer cc40tv2ymqsp","command":{"type":"answer","re":"cc40tv2ymqsp","entry":{"promised":3,"accepted":null},"reply":{"id":"8e91nk2nps0e","from":"A3","to":"P3","n":3,"re":"cc40tv2ymqsp","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"cc40tv2ymqsp","from":"P3","to":"A3","kind":"prepare","n":3}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":79,"seat":"A3","decision":"answer 2rqek3pxv7e0","command":{"type":"answer","re":"2rqek3pxv7e0","entry":{"promised":3,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":81,"seat":"A3","decision":"answer nexthk92tjzc","command":{"type":"answer","re":"nexthk92tjzc","entry":{"promised":3,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"reject","promised":3}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"JpPYRU9snyKp","seq":100,"seat":"A3","decision":"answer v31nv43p1c3h","command":{"type":"answer","re":"v31nv43p1c3h","entry":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"48264br5xezk","from":"A3","to":"P3","n":3,"re":"v31nv43p1c3h","kind":"accepted","value":"08:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":null},"letters":[]},"letter":{"id":"v31nv43p1c3h","from":"P3","to":"A3","kind":"accept","n":3,"value":"08:00"}},"practice":true}],"activities":{"play battles":true}}],["s5",{"evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"8GImPlppnDjp","seq":14,"seat":"A2","decision":"answer hpzt2x6tgen5","command":{"type":"answer","re":"hpzt2x6tgen5","entry":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"8GImPlppnDjp","seq":37,"seat":"A2","decision":"answer mk0zm0nm06t6","command":{"type":"answer","re":"mk0zm0nm06t6","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}},"practice":true}],"activities":{"play battles":true}}]]', DEFAULT, 1776585704);
INSERT INTO three_armies.names VALUES ('roster/K67P3J', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Tess","id":"700","email":"tess@example.org","username":null},"line":0}', DEFAULT, 2851445404);
INSERT INTO three_armies.names VALUES ('class/K67P3J', 'p1', 'Tess', DEFAULT, 1464887947);
INSERT INTO three_armies.names VALUES ('room/BKZ7YB', 'm1', 'Ms Wu', DEFAULT, 682273670);
INSERT INTO three_armies.names VALUES ('room/BKZ7YB', 'm2', '李明', DEFAULT, 884549076);
INSERT INTO three_armies.names VALUES ('room/BKZ7YB', 'm3', 'Bo', DEFAULT, 327889366);
INSERT INTO three_armies.names VALUES ('room/BKZ7YB', 'm4', 'Cy', DEFAULT, 1670614399);
INSERT INTO three_armies.names VALUES ('room/BKZ7YB', 'm5', 'Mei', DEFAULT, 4147941558);
INSERT INTO three_armies.names VALUES ('room/EK7HEB', 'm1', 'Ada', DEFAULT, 3085157494);
INSERT INTO three_armies.names VALUES ('room/G3S5XN', 'm1', 'Dee', DEFAULT, 81717887);
INSERT INTO three_armies.names VALUES ('room/G3S5XN', 'm2', 'Eli', DEFAULT, 2596802042);
INSERT INTO three_armies.names VALUES ('class/Y38QMA', 's1', 'Ada', DEFAULT, 346518133);
INSERT INTO three_armies.names VALUES ('room/X74ZVQ', 'm2', 'Ada', DEFAULT, 4293446623);
INSERT INTO three_armies.names VALUES ('room/X74ZVQ', 'm4', '王本', DEFAULT, 2185022654);
INSERT INTO three_armies.names VALUES ('roster/Y38QMA', 'records', '3', DEFAULT, 2943883169);
INSERT INTO three_armies.names VALUES ('class/Y38QMA', 'p1', 'Ada', DEFAULT, 2452816091);
INSERT INTO three_armies.names VALUES ('room/S97N35', 'm2', 'Ada', DEFAULT, 81955419);
INSERT INTO three_armies.names VALUES ('roster/Y38QMA', 'record rs1', '{"id":"rs1","pseudonyms":["s1","p1"],"entry":{"name":"Ada","id":"1000","email":"s0@example.org","username":null},"line":0}', DEFAULT, 1687046442);
INSERT INTO three_armies.names VALUES ('class/Y38QMA', 'p2', '王本', DEFAULT, 4107956146);
INSERT INTO three_armies.names VALUES ('room/YFKR43', 'm2', '王本', DEFAULT, 2142592092);
INSERT INTO three_armies.names VALUES ('room/FNS3M7', 'm2', 'Eve', DEFAULT, 477503319);
INSERT INTO three_armies.names VALUES ('roster/XX838H', 'record rs1', '{"id":"rs1","pseudonyms":["s1"]}', DEFAULT, 3831208813);
INSERT INTO three_armies.names VALUES ('class/XX838H', 's1', 'Gus', DEFAULT, 1148519648);
INSERT INTO three_armies.names VALUES ('room/RWMS7Q', 'm1', 'Ivy', DEFAULT, 4255961159);
INSERT INTO three_armies.names VALUES ('roster/Y38QMA', 'record rs2', '{"id":"rs2","pseudonyms":["s2","p2"],"entry":{"name":"王本","id":"1001","email":"s1@example.org","username":null},"line":1}', DEFAULT, 441362000);
INSERT INTO three_armies.names VALUES ('roster/Y38QMA', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Zoe","id":"1002","email":"s2@example.org","username":null},"line":2}', DEFAULT, 1391784387);
INSERT INTO three_armies.names VALUES ('roster/Q7P22P', 'record rs1', '{"id":"rs1","pseudonyms":["s1"]}', DEFAULT, 3200306727);
INSERT INTO three_armies.names VALUES ('class/Q7P22P', 's1', 'Max', DEFAULT, 308857401);
INSERT INTO three_armies.names VALUES ('room/GJFEJJ', 'm2', 'Max', DEFAULT, 3719442564);
INSERT INTO three_armies.names VALUES ('room/BVV829', 'm1', 'Nia', DEFAULT, 3829332214);
INSERT INTO three_armies.names VALUES ('room/BVV829', 'm2', 'Oz', DEFAULT, 2957857466);
INSERT INTO three_armies.names VALUES ('room/BVV829', 'm3', 'Nia (2)', DEFAULT, 3362051566);
INSERT INTO three_armies.names VALUES ('room/BVV829', 'm4', 'Ray', DEFAULT, 3797368780);
INSERT INTO three_armies.names VALUES ('room/EA7AFN', 'm1', 'Sam', DEFAULT, 2759909671);
INSERT INTO three_armies.names VALUES ('room/TE6YDC', 'm1', 'Tao', DEFAULT, 1699934501);
INSERT INTO three_armies.names VALUES ('roster/V23GXW', 'records', '2', DEFAULT, 1716276587);
INSERT INTO three_armies.names VALUES ('roster/V23GXW', 'record r2', '{"id":"r2","pseudonyms":["p2"],"entry":{"name":"Uma","id":null,"email":"u2@example.org","username":"u2"},"line":1}', DEFAULT, 1304215914);
INSERT INTO three_armies.names VALUES ('class/V23GXW', 's1', 'Uma', DEFAULT, 931992243);
INSERT INTO three_armies.names VALUES ('roster/V23GXW', 'record rs2', '{"id":"rs2","pseudonyms":["s2"],"into":"r2","rank":1}', DEFAULT, 1969698129);
INSERT INTO three_armies.names VALUES ('class/V23GXW', 's2', 'Uma (2)', DEFAULT, 127025857);
INSERT INTO three_armies.names VALUES ('room/SGT8PN', 'm7', 'Yuri', DEFAULT, 3805646486);
INSERT INTO three_armies.names VALUES ('room/FK2Y6J', 'm3', 'Uma (2)', DEFAULT, 3769922441);
INSERT INTO three_armies.names VALUES ('room/FK2Y6J', 'm4', 'Uma', DEFAULT, 2882811164);
INSERT INTO three_armies.names VALUES ('snapshot/V23GXW', 'head', '{"version":"7 code link passphrase rehearsal students absent left deleted arrived locked listedOnly linksOnly settings rooms members round played expired keepDays meeting term plan lessons assignments attempts attemptRooms unscored worksheets earlierWork people portfolio shelves marking warmUp missions discussions quizzes","length":85,"sizes":[15906,1134,2277]}', DEFAULT, 3095089706);
INSERT INTO three_armies.names VALUES ('snapshot/V23GXW', '85/0/0', '{"$":"parent","of":{"length":85,"size":17510,"last":"{\"type\":\"assigned\",\"assignment\":4,\"lesson\":{\"format\":\"three-armies.lesson/2\",\"armies\":3,\"level\":\"coached\",\"valley\":{\"walk\":[700,1000],\"capture\":0,\"delay\":0,\"hiding\":[10000,30000],\"copy\":0,\"ownCampAtOnce\":true,\"script\":[]},\"pace\":[600,1200],\"dawn\":30000,\"night\":null,\"acceptRule\":\"textbook\",\"tent\":\"separate\",\"wishes\":[\"06:00\",\"07:00\",\"08:00\"],\"id\":\"one-general\",\"title\":{\"en\":\"One general\",\"zh\":\"一个将军\"},\"minutes\":3,\"idea\":{\"en\":\"A general who promises a number must refuse every lower one.\",\"zh\":\"将军承诺了一个编号，从此就要拒绝更小的编号。\"},\"before\":[{\"en\":\"Now play by the rules yourself. You are general 2.\",\"zh\":\"现在轮到你亲手执行规则。你是将军2。\"},{\"en\":\"You see only your own letters, and remember only what you write in your notebook.\",\"zh\":\"你只看得到送到手里的信，只记得住写进记录本的事。\"},{\"en\":\"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.\",\"zh\":\"询问信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。\"}],\"after\":[{\"en\":\"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.\",\"zh\":\"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。\"},{\"en\":\"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.\",\"zh\":\"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。\"}],\"seats\":[\"A2\"],\"scene\":{\"officers\":[\"P1\",\"P2\"],\"steps\":[{\"do\":\"prepare\",\"by\":\"P1\",\"reach\":[\"A1\",\"A2\"],\"say\":{\"A2\":{\"en\":\"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.\",\"zh\":\"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。\"}}},{\"do\":\"prepare\",\"by\":\"P2\",\"reach\":[\"A2\",\"A3\"],\"say\":{\"A2\":{\"en\":\"Another officer is writing. You may always promise a higher number.\",\"zh\":\"另一个参谋也来信了。更大的编号总是可以承诺的。\"}}},{\"do\":\"accept\",\"by\":\"P1\",\"reach\":[\"A1\",\"A2\"],\"say\":{\"A2\":{\"en\":\"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.\",\"zh\":\"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。\"}}},{\"do\":\"accept\",\"by\":\"P2\",\"reach\":[\"A2\",\"A3\"]},{\"do\":\"announce\",\"by\":\"P2\",\"say\":{\"A2\":{\"en\":\"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.\",\"zh\":\"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。\"}}},{\"do\":\"ask\",\"topic\":\"promising\"}]},\"decisions\":[{\"by\":\"A2\",\"act\":\"answer-accept\"}],\"goals\":[{\"kind\":\"consensus\"},{\"kind\":\"clean\"},{\"kind\":\"decide\"},{\"kind\":\"answer\"}],\"cards\":[{\"cites\":\"duty\",\"text\":{\"en\":\"A promise rules out lower numbers, but not higher ones.\",\"zh\":\"承诺只挡住更小的编号，不挡更大的。\"}},{\"cites\":\"G2\",\"text\":{\"en\":\"Write the number down before you promise it. Anything you don’t write down, you forget.\",\"zh\":\"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。\"}},{\"cites\":\"G3\",\"text\":{\"en\":\"A general who has promised number 2 accepts nothing new under number 1.\",\"zh\":\"承诺了编号 2，就不再接受编号 1 的新提议。\"}}],\"expect\":{\"outcome\":[\"consensus\"]}},\"own\":false,\"title\":null,\"until\":null,\"required\":true}","state":{"$":"parent","of":{"code":"V23GXW","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"XvIVA2_GsQzCW27uj73oRw.aj2yPwZ0xm1OrLrHlQrdr9mlFUJgtdcTzN2KDouP9HI","rehearsal":null,"students":{"$":"map","entries":[["s1",{"token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ","place":{"room":"FK2Y6J","seat":"P1","role":"player"},"byHand":true}],["s2",{"token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE","place":{"room":"FK2Y6J","seat":"A1","role":"player"},"byHand":true}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":2,"locked":false,"listedOnly":false,"linksOnly":false,"settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"},"rooms":["FK2Y6J"],"members":{"$":"map","entries":[["N3F32K",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s1"]]}],["FK2Y6J",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s1"]]}]]},"round":2,"played":[{"round":1,"room":"N3F32K","session":"fqzp25nrwNCU","at":1767604226200,"lesson":null,"gone":false,"roomNumber":1},{"round":2,"room":"FK2Y6J","session":"BLcLu-j9hvHm","at":1767604233100,"lesson":null,"gone":false,"roomNumber":1}],"expired":{"$":"map","entries":[]},"keepDays":null,"meeting":2,"term":{"ended":[{"began":1767604225200,"marks":{"s1":{"participation":100,"understanding":0,"incomplete":true},"s2":{"participation":75,"understanding":0,"incomplete":true}}}],"began":1767604233100,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":5},"ticketQuestions":{}},"plan":{"steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}],"at":2,"slide":0,"beat":0,"since":1767604234100,"round":2,"held":null,"finished":["0","1"],"previous":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]},"lessons":{"$":"line","line":1,"size":1},"assignments":[{"task":{"kind":"questions","concepts":["choosing"],"count":2},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general who promises a number must refuse every lower one.","zh":"将军承诺了一个编号，从此就要拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own letters, and remember only what you write in your notebook.","zh":"你只看得到送到手里的信，只记得住写进记录本的事。"},{"en":"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.","zh":"询问信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"A promise rules out lower numbers, but not higher ones.","zh":"承诺只挡住更小的编号，不挡更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"open":true,"gone":false,"required":true}],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"earlierWork":{"$":"map","entries":[]},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":2,"size":2}],["meeting 2",{"$":"map","entries":[["s2",{"evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"BLcLu-j9hvHm","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"held":{"armies":2,"notebook":{"state":"working"},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}],"activities":{"game BLcLu-j9hvHm":true}}],["s1",{"evidence":[],"activities":{"game BLcLu-j9hvHm":true}}]]}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["fqzp25nrwNCU",{"scope":{"meeting":1},"marked":true}],["BLcLu-j9hvHm",{"scope":{"meeting":2},"marked":true}]]},"gradeBy":"participation","leftOut":[],"changes":20}},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"missions":{"$":"map","entries":[]},"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"4","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"fqzp25nrwNCU","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false},"since":1767604227900,"stage":"revealed","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]}}},{"$":"parent","of":{"number":2,"meeting":1,"step":"4","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"fqzp25nrwNCU","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"since":1767604230300,"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]}}}]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"944776e297a7689b7878"},{"concept":"accepting","seed":"6e36fdf4e9f8e312bc1c"},{"concept":"choosing","seed":"3155b901705a4227e5fa"}]],["ticket-1-s2",[{"concept":"promising","seed":"95ec31cd7db35012cfed"},{"concept":"accepting","seed":"1c9fd29eab0726ed232e"}]]]},"tallies":{"$":"map","entries":[[1,{"first":{"count-1":1,"count-0":1},"second":{"count-1":1}}],[2,{"first":{},"second":{}}]]},"plans":{"$":"map","entries":[[1,[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]]]}}},"commands":["instructor:command-497","instructor:command-498","instructor:command-499","s1:command-500","instructor:command-501","instructor:command-502","instructor:command-503","instructor:command-504","instructor:command-505","instructor:command-506","instructor:command-511","s1:command-512","s2:command-513","instructor:command-514","instructor:command-515","s2:command-516","instructor:command-517","instructor:command-518","instructor:command-519","s1:command-520","s1:command-521","s1:command-522","s1:command-523","s1:command-524","s1:command-525","s2:command-526","s2:command-527","s2:command-528","s2:command-529","instructor:command-530","instructor:command-531","instructor:command-532","instructor:command-533","instructor:command-534","instructor:command-535","instructor:command-536","instructor:command-537","instructor:command-538","instructor:command-541","instructor:command-542","instructor:command-543","instructor:command-544","instructor:command-545","instructor:command-546","instructor:command-547"],"homework":[{"assignment":1,"title":null,"until":null,"open":true,"task":{"kind":"questions","concepts":["choosing"],"count":2},"attempts":0,"scored":0,"done":0},{"assignment":2,"title":null,"until":null,"open":true,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"attempts":0,"scored":0,"done":0},{"assignment":3,"title":null,"until":null,"open":true,"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"questions":2},"attempts":0,"scored":0},{"assignment":4,"title":null,"until":null,"open":true,"lesson":{"id":"one-general","title":{"en":"One general","zh":"一个将军"},"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"questions":1},"attempts":0,"scored":0}],"people":{"$":"set","values":[]}}}', DEFAULT, 3846720285);
INSERT INTO three_armies.names VALUES ('snapshot/V23GXW', '85/1/0', '[["first-scene",{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}]]', DEFAULT, 3200643008);
INSERT INTO three_armies.names VALUES ('snapshot/V23GXW', '85/2/0', '[["s1",{"evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"fqzp25nrwNCU","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}},{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"6e36fdf4e9f8e312bc1c","option":"notebook-7-7-09:00"},"ticket":true},{"concept":"choosing","right":false,"helped":false,"misconception":"own-value","source":{"kind":"question","topic":"choosing","seed":"3155b901705a4227e5fa","option":"any-time"},"ticket":true}],"activities":{"warm-up":true,"game fqzp25nrwNCU":true,"vote 1":true,"ticket":true},"solutions":{"warm-up":["s10","d11","d12","s20","d21","d22"]}}],["s2",{"evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"fqzp25nrwNCU","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"95ec31cd7db35012cfed","option":"reject-2-nothing"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"},"ticket":true}],"activities":{"warm-up":false,"game fqzp25nrwNCU":true,"vote 1":true,"ticket":true},"misses":{"warm-up":{"seconds":1,"offline":0}}}]]', DEFAULT, 4044389806);
INSERT INTO three_armies.names VALUES ('roster/V23GXW', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Uma","id":null,"email":"u1@example.org","username":"u1"},"line":0}', DEFAULT, 1218218643);
INSERT INTO three_armies.names VALUES ('room/DWBP76', 'm2', 'Uma', DEFAULT, 2741582895);
INSERT INTO three_armies.names VALUES ('class/V23GXW', 'p2', 'Uma (2)', DEFAULT, 3970300354);
INSERT INTO three_armies.names VALUES ('room/HA2B34', 'm2', 'Uma (2)', DEFAULT, 3146171144);
INSERT INTO three_armies.names VALUES ('class/V23GXW', 'p1', 'Uma', DEFAULT, 2971230237);
INSERT INTO three_armies.names VALUES ('room/DDJ25Q', 'm2', 'Uma', DEFAULT, 1139193615);
INSERT INTO three_armies.names VALUES ('class/7N7P78', 's1', 'Zoe Park', DEFAULT, 1116496217);
INSERT INTO three_armies.names VALUES ('class/7N7P78', 's2', 'Abe Stone', DEFAULT, 2561911052);
INSERT INTO three_armies.names VALUES ('class/7N7P78', 's3', 'E. Roth', DEFAULT, 4264712929);
INSERT INTO three_armies.names VALUES ('snapshot/7N7P78', 'head', '{"version":"7 code link passphrase rehearsal students absent left deleted arrived locked listedOnly linksOnly settings rooms members round played expired keepDays meeting term plan lessons assignments attempts attemptRooms unscored worksheets earlierWork people portfolio shelves marking warmUp missions discussions quizzes","length":92,"sizes":[8515,1134,3691]}', DEFAULT, 2362593551);
INSERT INTO three_armies.names VALUES ('snapshot/7N7P78', '92/0/0', '{"$":"parent","of":{"length":92,"size":16174,"last":"{\"type\":\"stepped\",\"step\":8,\"slide\":0,\"campaign\":true,\"roads\":\"CJVSRBTDVFMFJMKKHNWB\",\"at\":1767604261100}","state":{"$":"parent","of":{"code":"7N7P78","link":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc","passphrase":"U_plE8VekWV1CT1E2Uryzw.sTscFJbnGXRxfWqkRDRzfOAS2xHwnf6ceARWgDgK_Ro","rehearsal":null,"students":{"$":"map","entries":[["s2",{"token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw","place":{"room":"YZMKE4","seat":"A1","role":"player"},"byHand":true}],["s3",{"token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o","place":{"room":"YZMKE4","seat":"A2","role":"player"},"byHand":true}],["s1",{"token":"qDymI8JOGGAZOQ4x9Cs19tvixJzjAAXejCBx6StLHWc","place":{"room":"YZMKE4","seat":"P1","role":"player"},"byHand":true}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":3,"locked":false,"listedOnly":false,"linksOnly":false,"settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"},"rooms":["YZMKE4"],"members":{"$":"map","entries":[["YZMKE4",{"$":"map","entries":[["m2","s2"],["m3","s3"],["m4","s1"],["m5","s1"],["m6","s2"],["m7","s3"]]}]]},"round":1,"played":[{"round":1,"room":"YZMKE4","session":"TS6MkTmR_jN9","at":1767604252700,"lesson":null,"gone":false,"roomNumber":1}],"expired":{"$":"map","entries":[]},"keepDays":null,"meeting":1,"term":{"ended":[],"began":1767604250900,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":9},"ticketQuestions":{"1":[{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},{"concept":null,"text":"突袭之后还剩下什么？","options":[{"id":"a","text":"记录本"},{"id":"b","text":"什么都没有"}],"key":"b","explanation":{"text":"","misconceptions":{}}}]},"counted":{"1":{"game":true}}},"plan":{"steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"brief","minutes":3,"id":"brief","slideNotes":{"problem":"Begin with the two generals."}},{"kind":"slides","minutes":5,"id":"own","title":"Quorums","notes":"Go slowly.","slides":["# Quorums","- 多数派"]},{"kind":"vote","minutes":2,"id":"vote","question":{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"}},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket","questions":[{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"},{"text":"突袭之后还剩下什么？","options":["记录本","什么都没有"],"answer":1}]},{"kind":"end","minutes":null,"id":"end"}],"at":8,"slide":0,"beat":0,"since":1767604261100,"round":1,"held":null,"finished":["door","brief","own","vote","game","talk","ticket"],"previous":null,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB"},"lessons":{"$":"line","line":1,"size":1},"assignments":[],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"earlierWork":{"$":"map","entries":[]},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":2,"size":3}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["TS6MkTmR_jN9",{"scope":{"meeting":1},"marked":true}]]},"gradeBy":"understanding","leftOut":[],"changes":25}},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"missions":{"$":"map","entries":[]},"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"vote","question":{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},"origin":null,"stage":"revealed","first":{"$":"map","entries":[["s1","b"],["s2","a"]]},"second":{"$":"map","entries":[]},"skipped":true}},{"$":"parent","of":{"number":2,"meeting":1,"step":"talk","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"TS6MkTmR_jN9","seq":7,"at":800,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"table":[{"n":1,"value":null,"officer":"P1","cells":[{"general":"A1","state":"promised","promise":{"report":null},"broke":"G2"},{"general":"A2","state":"unasked"}]}],"since":1767604256100,"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]},"film":{"before":["opening","pause"],"after":[1,"charge"]},"shot":null}}]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"447a26c06a0fd5c46f4b"},{"concept":"accepting","seed":"e5a1b3da9b13e11c6833"},{"concept":"choosing","seed":"b0a95ceb1e25ee1002f1"},{"concept":"majorities","seed":"e8b6fc6436459f4b3b98"},{"concept":"reporting","seed":"eae365c691bd5075a430"},{"concept":"promising","seed":"400ee587fe29749c17dc"},{"concept":"accepting","seed":"93fa455c08ab905f270f"},{"own":0},{"own":1}]],["ticket-1-s2",[{"concept":"promising","seed":"86bcbcdf6a545c99efb5"},{"concept":"accepting","seed":"0849c2c38f9bcf636c12"},{"concept":"choosing","seed":"80f1865b29ad09ad20f2"},{"concept":"majorities","seed":"03d9146d1608d0756fff"},{"concept":"reporting","seed":"a4cbd9dbc9601786f580"}]],["ticket-1-s3",[{"concept":"promising","seed":"bc8e683b00778aa0eecf"}]]]},"closed":{"$":"map","entries":[["vote 1",["s2","s3","s1"]],["vote 2",["s2","s3","s1"]],["ticket",["s2","s3","s1"]]]}}},"commands":["instructor:command-553","instructor:command-554","instructor:command-555","instructor:command-556","instructor:command-557","instructor:command-558","instructor:command-559","s1:command-560","s2:command-561","instructor:command-562","instructor:command-563","instructor:command-564","instructor:command-565","instructor:command-566","instructor:command-567","instructor:command-568","instructor:command-569","instructor:command-570","instructor:command-571","instructor:command-572","instructor:command-575","instructor:command-577","instructor:command-578","instructor:command-579","s1:command-580","s1:command-581","s1:command-582","s1:command-583","s1:command-584","s1:command-585","s1:command-586","s1:command-587","s1:command-588","s1:command-589","s1:command-590","s1:command-591","s1:command-592","s1:command-593","s1:command-594","s1:command-595","s1:command-596","s1:command-597","s2:command-598","s2:command-599","s2:command-600","s2:command-601","s2:command-602","s2:command-603","s2:command-604","s2:command-605","s2:command-606","s2:command-607","s3:command-608","s3:command-609","instructor:command-610"],"homework":[],"people":{"$":"set","values":[]}}}', DEFAULT, 743196298);
INSERT INTO three_armies.names VALUES ('snapshot/7N7P78', '92/1/0', '[["first-scene",{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}]]', DEFAULT, 70458982);
INSERT INTO three_armies.names VALUES ('snapshot/7N7P78', '92/2/0', '[["s1",{"evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"vote","discussion":1,"option":"b"}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"447a26c06a0fd5c46f4b","option":"reject-3-nothing"},"ticket":true},{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"e5a1b3da9b13e11c6833","option":"notebook-3-5-05:00"},"ticket":true},{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"b0a95ceb1e25ee1002f1","option":"no-time"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"e8b6fc6436459f4b3b98","option":"count-1"},"ticket":true},{"concept":"reporting","right":false,"helped":false,"misconception":"report-unaccepted","source":{"kind":"question","topic":"reporting","seed":"eae365c691bd5075a430","option":"report-4-04:00"},"ticket":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"400ee587fe29749c17dc","option":"reject-6-3-06:00"},"ticket":true},{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"93fa455c08ab905f270f","option":"notebook-2-3-07:00"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"own","index":0,"option":"b"},"ticket":true},{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":1,"option":"b"},"ticket":true}],"activities":{"vote 1":true,"game TS6MkTmR_jN9":true,"ticket":true}}],["s2",{"evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"vote","discussion":1,"option":"a"}},{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"TS6MkTmR_jN9","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"86bcbcdf6a545c99efb5","option":"reject-2-1-07:00"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"0849c2c38f9bcf636c12","option":"accepted-4-4-06:00"},"ticket":true},{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"80f1865b29ad09ad20f2","option":"time-04:00"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"03d9146d1608d0756fff","option":"count-1"},"ticket":true},{"concept":"reporting","right":false,"helped":false,"misconception":"report-nothing","source":{"kind":"question","topic":"reporting","seed":"a4cbd9dbc9601786f580","option":"report-nothing"},"ticket":true}],"activities":{"vote 1":true,"game TS6MkTmR_jN9":true,"ticket":true}}],["s3",{"evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"bc8e683b00778aa0eecf","option":"prepare-8"},"ticket":true}],"activities":{"ticket":true}}]]', DEFAULT, 1872823979);
INSERT INTO three_armies.names VALUES ('class/7N7P78', 'p1', 'Zoe Park', DEFAULT, 3681421144);
INSERT INTO three_armies.names VALUES ('class/7N7P78', 'p2', 'Abe Stone', DEFAULT, 4012735484);
INSERT INTO three_armies.names VALUES ('class/7N7P78', 'p3', 'Mia Holt', DEFAULT, 2547972139);
INSERT INTO three_armies.names VALUES ('class/7N7P78', 's4', 'Lev', DEFAULT, 2853163052);
INSERT INTO three_armies.names VALUES ('class/WMNDM2', 'p4', 'Dan', DEFAULT, 1937948321);
INSERT INTO three_armies.names VALUES ('roster/7N7P78', 'records', '5', DEFAULT, 1704593800);
INSERT INTO three_armies.names VALUES ('roster/7N7P78', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Zoe Park","id":"200","email":"student0@example.org","username":null,"canvasId":"440","section":"Lab A"},"line":0,"link":"1Sqy1kxiPBDUujxqohj3T2OdZr5aDosb"}', DEFAULT, 105694122);
INSERT INTO three_armies.names VALUES ('roster/7N7P78', 'record r2', '{"id":"r2","pseudonyms":["s2","p2"],"entry":{"name":"Abe Stone","id":"201","email":"student1@example.org","username":null,"canvasId":"441","section":"Lab A"},"line":1,"link":"gqcpryt6K76epsk4VBHg1_Dy-Z1SKS7M","history":{"meeting_1":[{"by":"owner","at":1767604263000,"understanding":85,"note":true}]},"adjustments":{"meeting_1":{"understanding":85,"note":"His phone died."}}}', DEFAULT, 968390273);
INSERT INTO three_armies.names VALUES ('roster/7N7P78', 'record r3', '{"id":"r3","pseudonyms":["p3"],"entry":{"name":"Mia Holt","id":"202","email":"student2@example.org","username":null,"canvasId":"442","section":"Lab B"},"line":2,"link":"YM0SxkuSNvQnFcr2cfEuMs1DkR0qWOvJ","history":{"meeting_1":[{"by":"owner","at":1767604263100,"excused":true}]},"adjustments":{"meeting_1":{"excused":true}}}', DEFAULT, 653058990);
INSERT INTO three_armies.names VALUES ('roster/7N7P78', 'record r4', '{"id":"r4","pseudonyms":[],"entry":{"name":"Eli Roth","id":"203","email":"student3@example.org","username":null,"canvasId":"443","section":"Lab B"},"line":3,"link":"oawR-gtGuRjDqNK37kLPhqwSAcjj0KMW","history":{"all":[{"by":"owner","at":1767604262700,"action":"merge"},{"by":"owner","at":1767604262800,"action":"separate"},{"by":"owner","at":1767604262900,"action":"merge"}],"homework_1":[{"by":"owner","at":1767604263200,"until":1769904000000}]},"adjustments":{"homework_1":{"until":1769904000000}}}', DEFAULT, 2268323564);
INSERT INTO three_armies.names VALUES ('roster/7N7P78', 'record rs3', '{"id":"rs3","pseudonyms":["s3"],"apart":true,"into":"r4","rank":1}', DEFAULT, 422967907);
INSERT INTO three_armies.names VALUES ('roster/7N7P78', 'record r5', '{"id":"r5","pseudonyms":["s4"],"apart":true}', DEFAULT, 3677740388);
INSERT INTO three_armies.names VALUES ('class/WMNDM2', 's2', 'Bob', DEFAULT, 3924698296);
INSERT INTO three_armies.names VALUES ('class/WMNDM2', 'p2', 'Bob', DEFAULT, 1870288406);
INSERT INTO three_armies.names VALUES ('class/WMNDM2', 'p3', 'Cat', DEFAULT, 965709134);
INSERT INTO three_armies.names VALUES ('class/WMNDM2', 's4', 'Dan', DEFAULT, 4111911951);
INSERT INTO three_armies.names VALUES ('roster/WMNDM2', 'record rs2', '{"id":"rs2","pseudonyms":["s2","p2"]}', DEFAULT, 1827486775);
INSERT INTO three_armies.names VALUES ('roster/WMNDM2', 'record rs3', '{"id":"rs3","pseudonyms":["s3","p3"]}', DEFAULT, 2350299557);
INSERT INTO three_armies.names VALUES ('roster/WMNDM2', 'record rs4', '{"id":"rs4","pseudonyms":["s4","p4"]}', DEFAULT, 1130834840);
INSERT INTO three_armies.names VALUES ('room/D5GZNR', 'm1', 'Kai', DEFAULT, 4204927592);
INSERT INTO three_armies.names VALUES ('room/D5GZNR', 'm2', 'Lou', DEFAULT, 852428796);
INSERT INTO three_armies.names VALUES ('room/D5GZNR', 'm3', 'Mo', DEFAULT, 3114678619);
INSERT INTO three_armies.names VALUES ('room/D5GZNR', 'm4', 'Ned', DEFAULT, 777317962);
INSERT INTO three_armies.version VALUES (5);
ALTER TABLE ONLY three_armies.guesses
    ADD CONSTRAINT guesses_pkey PRIMARY KEY (key);
ALTER TABLE ONLY three_armies.heads
    ADD CONSTRAINT heads_pkey PRIMARY KEY (stream);
ALTER TABLE ONLY three_armies.log
    ADD CONSTRAINT log_pkey PRIMARY KEY (stream, after);
ALTER TABLE ONLY three_armies.names
    ADD CONSTRAINT names_pkey PRIMARY KEY (stream, member);
CREATE TRIGGER replace_name BEFORE INSERT ON three_armies.names FOR EACH ROW WHEN ((new.sum IS NULL)) EXECUTE FUNCTION three_armies.replace_name();
