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
INSERT INTO three_armies.heads VALUES ('session/gidYlDCnKVdK', 10, 1767603955800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/MGJ8CY', 9, 1767603955800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/NYEKpbLmf2Xn', 230, 1767603680800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/6OjvzV07XAbn', 74, 1767603813000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/S7K8QB', 19, 1767603813000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Z29kvWoq4vr0', 402, 1767603681000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/QA7GBF', 61, 1767603962800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/ffhIKJ52E_7b', 44, 1767603940400, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/H6FC8CIKGZU8', 284, 1767603681200, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/t_81L0yePnus', 165, 1767603857000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/2VE8XW', 15, 1767603940600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/zeCQTph4qxzG', 302, 1767603681400, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/4JSFNH', 28, 1767603857600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/HM9CH2', 7, 1767603941600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/337_O5P7RquR', 42, 1767603636900, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/QnNSkGaJOwwn', 115, 1767603868200, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/D2WESB', 12, 1767603658300, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/S4B8MR', 54, 1767603797700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/4HRMM8', 8, 1767603797700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/Q7WW3P', 17, 1767603798700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/GnB7cyymvsnr', 230, 1767603785800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/O5yKO7_ONeU6', 21, 1767603663700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/JF9ZMN', 8, 1767603663700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Paof6CPR4YE2', 10, 1767603941600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/2r48brHoGzfJ', 302, 1767603759700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('key/links', 1, 1767603759900, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/ZA4X3D', 9, 1767603760000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/EpLBiz-gxns3', 15, 1767603760000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 1, 1767603761300, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/1mS8HklZ9CpA', 63, 1767603927800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/PSJFKP', 27, 1767603839700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/DF0iygZFEbkd', 23, 1767603971200, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/MVMR4J', 8, 1767603959600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/7_Oy0m3mMowc', 36, 1767603828300, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/se1wcLPfm3BF', 9, 1767603964800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/ZX379W', 7, 1767603829000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/l3iIAMvf6kli', 10, 1767603829000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/KEDE3C', 20, 1767603829100, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/DRHZYN', 12, 1767603942900, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/7ZS4C4', 11, 1767603964800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/jeb75W-jI10z', 18, 1767603832900, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/RTGTQR', 12, 1767603964800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/1_NdtIbSqXVB', 11, 1767603943900, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/rQOP5XCbcH-8', 8, 1767603929700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Ndp3FiGxWZP1', 13, 1767603953000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/2BN2GZ', 10, 1767603953000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/BPKC9S', 77, 1767604020100, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/WWN4K2', 135, 1767604030700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/be8GUhlzxlW6', 24, 1767603967400, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/UBp5U7lqr5LP', 18, 1767603948700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/KJKRXF', 19, 1767603961100, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/8654ZF', 10, 1767603958700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/K7SF8M', 10, 1767603965100, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/3NNZVY', 21, 1767603948800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/A2CPAQ', 26, 1767604029900, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/RM3PF9', 5, 1767603961700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/W838YY', 9, 1767603967900, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/_g0Pc8sUUk5E', 7, 1767603972400, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/CTTZ3C', 109, 1767603993800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/FTSAHC', 9, 1767603972500, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/D9AA97', 83, 1767604041500, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/NBV38B', 50, 1767604040800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/NZ84BG', 20, 1767604015800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/X3PH9P', 25, 1767604009600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/3N58J2', 31, 1767604016300, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/64XZUXV8_PnD', 12, 1767603976300, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/52ZDSS', 20, 1767603980500, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/YQPK4R', 17, 1767604041500, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/pXsGXf4cFAVX', 201, 1767604041700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/khcCSYRag1s0', 13, 1767604042300, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/nGcOsEyAQOMy', 12, 1767603983500, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/G92CJR', 12, 1767603983500, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/qbgK2XrWXrc0', 8, 1767604018000, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/8j3s0EsCusWK', 42, 1767603989800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/FYYYPH', 9, 1767603989800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/8M6VDM', 8, 1767603991400, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/CDCXBT', 33, 1767604018600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/p65S1TpEZ8hu', 8, 1767604018800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Fz5sVCdEAcYT', 12, 1767604002600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/VkdZn7BhKHju', 20, 1767603993100, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/DBHW47', 10, 1767603993800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/hL9xiWymcexX', 20, 1767603994600, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/T6HECP', 133, 1767604012800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/WADjuivYxYuW', 201, 1767604029800, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/VSQKQ2', 16, 1767604030700, 7, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/dilJueA3S9kH', 170, 1767604015400, 7, DEFAULT);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 0, '', '{"type":"opened","code":"D2WESB","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"PWUygbRBJrLu80vCr_SPpQVMlrzPcV2NUa0v44E1Hg8"}', 3261141345);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 2, 'm1:command-1', '{"type":"sat","member":"m1","seat":"P1"}', 3127669489);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 3, '', '{"type":"joined","member":"m2","token":"utGecaq5gXFdTcOIyZDjyGQ67nZN31A2Q_-wEyRFlbQ"}', 56857808);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 4, 'm2:command-2', '{"type":"sat","member":"m2","seat":"P2"}', 3878716373);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 5, '', '{"type":"joined","member":"m3","token":"SkDeB6X62y-PqAVrmD3uHWG5DT6J9EHGc6c3SdBwIZA"}', 4227596105);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 6, 'm3:command-3', '{"type":"sat","member":"m3","seat":"A1"}', 953862237);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 7, '', '{"type":"joined","member":"m4","token":"kCDZ49uOsPI7HdDlucTmdZjpqZ0jfh3mYJdePYdgWw0"}', 16832826);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 8, 'm4:command-4', '{"type":"sat","member":"m4","seat":"A2"}', 2980130261);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 9, 'm1:command-5', '{"type":"begun","session":"337_O5P7RquR"}', 4035908187);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 0, '', '{"format":"three-armies.record/1","id":"337_O5P7RquR","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 2085510670);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 5, 'm1:command-6', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 3567416322);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 4022112243);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 11, 'm3:command-7', '{"seq":11,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 1480358422);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 13, 'm4:command-8', '{"seq":13,"at":1200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1700,"fate":"arrive","until":null}', 4084729386);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 15, '', '{"seq":15,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3227971930);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 16, '', '{"seq":16,"at":1700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2350790569);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 17, 'm1:command-9', '{"seq":17,"at":1800,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1800,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1800,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2300,"fate":"arrive","until":null}
{"seq":20,"at":1800,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2300,"fate":"arrive","until":null}', 833808349);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 21, '', '{"seq":21,"at":2300,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2300,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 1887573569);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 23, 'm3:command-10', '{"seq":23,"at":2400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":2900,"fate":"arrive","until":null}', 506530787);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 25, '', '{"seq":25,"at":2900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 1273505904);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 26, 'm4:command-11', '{"seq":26,"at":3000,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3000,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3500,"fate":"arrive","until":null}', 633515455);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 28, '', '{"seq":28,"at":3500,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 269370283);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 29, 'm1:command-12', '{"seq":29,"at":3600,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 3581101000);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 30, 'm1:command-13', '{"seq":30,"at":3700,"type":"sent","letter":{"id":"qh2vtk0gzt0m","from":"P1","to":"P2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3700,"type":"sent","letter":{"id":"t6cs23zk4fqb","from":"P1","to":"A1","kind":"announce","value":"06:00"}}
{"seq":32,"at":3700,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":33,"at":3700,"type":"departed","letter":"qh2vtk0gzt0m","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":34,"at":3700,"type":"departed","letter":"t6cs23zk4fqb","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":35,"at":3700,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}', 2130047695);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 36, '', '{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}
{"seq":37,"at":4200,"type":"delivered","letter":"qh2vtk0gzt0m","copy":1}
{"seq":38,"at":4200,"type":"delivered","letter":"t6cs23zk4fqb","copy":1}', 4157232791);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 39, 'm1:command-14', '{"seq":39,"at":4300,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 2439868780);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 40, 'm2:command-15', '{"seq":40,"at":4400,"type":"ordered","army":2,"by":"P2","value":"06:00"}', 3786731391);
INSERT INTO three_armies.log VALUES ('session/337_O5P7RquR', 41, 'm1:command-16', '{"seq":41,"at":34700,"type":"ended"}', 3861929143);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 10, '', '{"type":"over"}', 2394857368);
INSERT INTO three_armies.log VALUES ('room/D2WESB', 11, 'm2:command-17', '{"type":"took-over","member":"m2"}', 2424743445);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 182, '', '{"seq":182,"at":1922,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 2119264242);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 183, '', '{"seq":183,"at":2370,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 781433521);
INSERT INTO three_armies.log VALUES ('room/JF9ZMN', 0, '', '{"type":"opened","code":"JF9ZMN","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1"},{"do":"ask","topic":"majorities"}]}}}
{"type":"joined","member":"m1","token":"E--mQTJ9SIIBhaoeGtmARl9cQiQfev00Y5CWWHzvMBc"}', 2154288032);
INSERT INTO three_armies.log VALUES ('room/JF9ZMN', 2, 'm1:command-18', '{"type":"sat","member":"m1","seat":"A1"}', 3972817434);
INSERT INTO three_armies.log VALUES ('room/JF9ZMN', 3, 'm1:command-19', '{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 384855495);
INSERT INTO three_armies.log VALUES ('room/JF9ZMN', 6, 'm1:command-20', '{"type":"begun","session":"O5yKO7_ONeU6"}', 1606175196);
INSERT INTO three_armies.log VALUES ('session/O5yKO7_ONeU6', 0, '', '{"format":"three-armies.record/1","id":"O5yKO7_ONeU6","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1"},{"do":"ask","topic":"majorities"}]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 3070148809);
INSERT INTO three_armies.log VALUES ('session/O5yKO7_ONeU6', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 2552451359);
INSERT INTO three_armies.log VALUES ('session/O5yKO7_ONeU6', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1480787061);
INSERT INTO three_armies.log VALUES ('session/O5yKO7_ONeU6', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3205355583);
INSERT INTO three_armies.log VALUES ('session/O5yKO7_ONeU6', 15, 'm1:command-21', '{"seq":15,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 3370109663);
INSERT INTO three_armies.log VALUES ('session/O5yKO7_ONeU6', 17, '', '{"seq":17,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":2800,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":2800,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"majorities"}}', 3382937505);
INSERT INTO three_armies.log VALUES ('session/O5yKO7_ONeU6', 20, 'm1:command-22', '{"seq":20,"at":4500,"type":"ended"}', 3857729281);
INSERT INTO three_armies.log VALUES ('room/JF9ZMN', 7, '', '{"type":"over"}', 1775442076);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 0, '', '{"type":"opened","code":"BPKC9S","settings":{"mission":1,"protocol":"march","armies":3,"clock":"relaxed","road":"SILKROAD","level":"coached","pace":[60000,60000],"dawn":1000,"campaign":true,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"sw9Vv0TsCGOa_xHCVstGe-uhLDguiWjDN_8uP6ID77s"}', 3904578983);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 2, 'm1:command-23', '{"type":"sat","member":"m1","seat":"P1"}', 2694933379);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 3, '', '{"type":"joined","member":"m2","token":"vVl2UgwZi1zy2JysMmpKjHks7EC78IBESWDa-myuDtI"}', 2579345222);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 4, 'm2:command-24', '{"type":"sat","member":"m2","seat":"P2"}', 2898498970);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 5, '', '{"type":"joined","member":"m3","token":"QgBHsS9QKbV9tuoSLWt3NsKQg8fn-xpsb7lPXVOEDTs"}', 3292181960);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 6, 'm3:command-25', '{"type":"sat","member":"m3","seat":"P3"}', 4029757252);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 7, '', '{"type":"joined","member":"m4","token":"y1ozNjLUHQ82KxZfMrYRSCobqXwB3q8E56XptDPGpPU"}', 2068345056);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 8, 'm4:command-26', '{"type":"sat","member":"m4","seat":"A1"}', 3129390709);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 9, '', '{"type":"joined","member":"m5","token":"clJn55ea1cQBbojj8GW0p7Viy53iOvTvoBISiWDfxac"}', 3182557798);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 10, 'm5:command-27', '{"type":"sat","member":"m5","seat":"A2"}', 2987209244);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 11, '', '{"type":"joined","member":"m6","token":"y-Doogog9_XXAN7Ty7rinGnrNKwztQaBzmRE65q62Ho"}', 139905039);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 12, 'm6:command-28', '{"type":"sat","member":"m6","seat":"A3"}', 3257164672);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 13, 'm1:command-29', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":1,"campaign":true}}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"sat","member":"m4","seat":"A1"}
{"type":"sat","member":"m5","seat":"A2"}
{"type":"sat","member":"m6","seat":"A3"}
{"type":"begun","session":"NYEKpbLmf2Xn"}', 2372618198);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"NYEKpbLmf2Xn","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"09:00","P3":"04:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"},{"P1":"08:00","P2":"04:00","P3":"10:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m6","bot":false}', 771375886);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 169, 'm2:command-30', '{"seq":169,"at":700,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":700,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":700,"type":"sent","letter":{"id":"3rvpmmjx8hz5","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":700,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":700,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":700,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1814,"fate":"arrive","until":null}
{"seq":175,"at":700,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1746,"fate":"arrive","until":null}
{"seq":176,"at":700,"type":"departed","letter":"3rvpmmjx8hz5","copy":1,"due":1766,"fate":"arrive","until":null}
{"seq":177,"at":700,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":1922,"fate":"arrive","until":null}
{"seq":178,"at":700,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2370,"fate":"arrive","until":null}', 3347395044);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 179, '', '{"seq":179,"at":1746,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 1089851885);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 180, '', '{"seq":180,"at":1766,"type":"delivered","letter":"3rvpmmjx8hz5","copy":1}', 286096414);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 181, '', '{"seq":181,"at":1814,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 2789457787);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 184, 'm1:command-32', '{"seq":184,"at":2900,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":2900,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":2900,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4497,"fate":"arrive","until":null}
{"seq":187,"at":2900,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4889,"fate":"arrive","until":null}', 3049994647);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 188, '', '{"seq":188,"at":4497,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 1090961982);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 189, '', '{"seq":189,"at":4889,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 3360718686);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 190, 'm4:command-33', '{"seq":190,"at":5000,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"08:00"}}}
{"seq":191,"at":5000,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":9066,"fate":"arrive","until":null}', 2258778847);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 192, 'm5:command-34', '{"seq":192,"at":5100,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":193,"at":5100,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9361,"fate":"arrive","until":null}', 1116451612);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 194, '', '{"seq":194,"at":9066,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 1353425439);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 195, '', '{"seq":195,"at":9361,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 2259276556);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 196, 'm1:command-35', '{"seq":196,"at":9700,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"08:00"}}
{"seq":197,"at":9700,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"08:00"}}
{"seq":198,"at":9700,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10928,"fate":"arrive","until":null}
{"seq":199,"at":9700,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10819,"fate":"arrive","until":null}', 3908838556);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 200, '', '{"seq":200,"at":10819,"type":"delivered","letter":"1.vyevg48cqg54","copy":1}', 3853081506);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 201, '', '{"seq":201,"at":10928,"type":"delivered","letter":"1.5jcmwswhcbyf","copy":1}', 2354823222);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 202, 'm4:command-36', '{"seq":202,"at":11800,"type":"answered","by":"A1","re":"1.5jcmwswhcbyf","notebook":{"promised":19,"accepted":{"n":19,"value":"08:00"}},"reply":{"id":"1.fhdfrks16n4x","from":"A1","to":"P1","n":19,"re":"1.5jcmwswhcbyf","kind":"accepted","value":"08:00"}}
{"seq":203,"at":11800,"type":"galloped","by":"A1","fort":1}
{"seq":204,"at":11800,"type":"departed","letter":"1.fhdfrks16n4x","copy":1,"due":12300,"fate":"arrive","until":null}', 3385554073);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 205, '', '{"seq":205,"at":12300,"type":"delivered","letter":"1.fhdfrks16n4x","copy":1}', 1873948902);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 206, 'm5:command-37', '{"seq":206,"at":12400,"type":"answered","by":"A2","re":"1.vyevg48cqg54","notebook":{"promised":19,"accepted":{"n":19,"value":"08:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"08:00"}}
{"seq":207,"at":12400,"type":"galloped","by":"A2","fort":1}
{"seq":208,"at":12400,"type":"departed","letter":"1.xmzcqszsvrmc","copy":1,"due":12900,"fate":"arrive","until":null}', 1949329303);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 209, '', '{"seq":209,"at":12900,"type":"delivered","letter":"1.xmzcqszsvrmc","copy":1}', 3710554381);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 210, 'm1:command-38', '{"seq":210,"at":13000,"type":"claimed","by":"P1","n":19,"value":"08:00","evidence":["1.fhdfrks16n4x","1.xmzcqszsvrmc"],"fort":1}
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
{"seq":221,"at":13000,"type":"departed","letter":"1.86ghr2rtfxdb","copy":1,"due":14000,"fate":"arrive","until":null}', 483396893);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 222, '', '{"seq":222,"at":14000,"type":"delivered","letter":"1.2znr6d7x40j9","copy":1}
{"seq":223,"at":14000,"type":"delivered","letter":"1.86ghr2rtfxdb","copy":1}
{"seq":224,"at":14000,"type":"delivered","letter":"1.b7skq2wb123r","copy":1}
{"seq":225,"at":14000,"type":"delivered","letter":"1.ccpgc37w91rb","copy":1}
{"seq":226,"at":14000,"type":"delivered","letter":"1.ynk97ng083vg","copy":1}
{"seq":227,"at":14000,"type":"ordered","fort":1,"army":2,"by":"A2","value":"08:00","standing":true}
{"seq":228,"at":14000,"type":"ordered","fort":1,"army":3,"by":"A3","value":"08:00","standing":true}', 1633864597);
INSERT INTO three_armies.log VALUES ('session/NYEKpbLmf2Xn', 229, 'm1:command-39', '{"seq":229,"at":15100,"type":"ended"}', 43921959);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 21, '', '{"type":"over"}', 1314382153);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 22, '', '{"type":"scored","session":"NYEKpbLmf2Xn","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":15100,"progress":{"taken":1,"of":4,"road":"SILKROAD","edition":2}}}', 986671699);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 23, 'm1:command-40', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":2,"campaign":true}}
{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m3","seat":"A3"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"sat","member":"m5","seat":"P3"}
{"type":"sat","member":"m6","seat":"P1"}
{"type":"begun","session":"Z29kvWoq4vr0"}', 342119145);
INSERT INTO three_armies.log VALUES ('session/Z29kvWoq4vr0', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"Z29kvWoq4vr0","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":2,"campaign":{"ends":360000},"march":{"night":"road","clock":"relaxed","forts":12,"goals":[4,8],"edition":2},"wishes":[{"P1":"10:00","P2":"04:00","P3":"08:00"},{"P1":"10:00","P2":"06:00","P3":"05:00"},{"P1":"10:00","P2":"05:00","P3":"07:00"},{"P1":"09:00","P2":"08:00","P3":"07:00"},{"P1":"07:00","P2":"08:00","P3":"06:00"},{"P1":"09:00","P2":"05:00","P3":"04:00"},{"P1":"10:00","P2":"06:00","P3":"07:00"},{"P1":"09:00","P2":"08:00","P3":"10:00"},{"P1":"09:00","P2":"05:00","P3":"04:00"},{"P1":"04:00","P2":"06:00","P3":"05:00"},{"P1":"08:00","P2":"10:00","P3":"07:00"},{"P1":"08:00","P2":"07:00","P3":"09:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":360000,"within":3000}}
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
{"seq":400,"at":0,"type":"seated","seat":"A3","player":"m3","bot":false}', 2951529361);
INSERT INTO three_armies.log VALUES ('session/Z29kvWoq4vr0', 401, 'm1:command-41', '{"seq":401,"at":100,"type":"ended"}', 3462069674);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 31, '', '{"type":"over"}', 2578800913);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 32, '', '{"type":"scored","session":"Z29kvWoq4vr0","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 1965013975);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 14, '', '{"type":"over"}', 1875309672);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 33, 'm1:command-42', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":3,"campaign":true}}
{"type":"sat","member":"m6","seat":"A1"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m5","seat":"A3"}
{"type":"sat","member":"m1","seat":"P2"}
{"type":"sat","member":"m2","seat":"P3"}
{"type":"sat","member":"m3","seat":"P1"}
{"type":"begun","session":"H6FC8CIKGZU8"}', 195670165);
INSERT INTO three_armies.log VALUES ('session/H6FC8CIKGZU8', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"H6FC8CIKGZU8","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0.02,"delay":0,"hiding":[6000,14000],"copy":0.1,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":3,"campaign":{"ends":360000},"march":{"night":"storm","clock":"relaxed","forts":12,"goals":[5,9],"edition":2},"wishes":[{"P1":"07:00","P2":"08:00","P3":"06:00"},{"P1":"05:00","P2":"04:00","P3":"06:00"},{"P1":"09:00","P2":"05:00","P3":"07:00"},{"P1":"09:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"06:00","P3":"10:00"},{"P1":"08:00","P2":"05:00","P3":"06:00"},{"P1":"09:00","P2":"10:00","P3":"06:00"},{"P1":"09:00","P2":"06:00","P3":"05:00"},{"P1":"09:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"04:00","P3":"10:00"},{"P1":"10:00","P2":"06:00","P3":"04:00"},{"P1":"09:00","P2":"07:00","P3":"04:00"}],"raids":[],"floods":[{"seat":"A2","at":10000,"until":30000},{"seat":"A3","at":30000,"until":50000},{"seat":"A1","at":50000,"until":70000},{"seat":"A2","at":70000,"until":90000},{"seat":"A3","at":90000,"until":110000},{"seat":"A1","at":110000,"until":130000},{"seat":"A2","at":130000,"until":150000},{"seat":"A3","at":150000,"until":170000},{"seat":"A1","at":170000,"until":190000},{"seat":"A2","at":190000,"until":210000},{"seat":"A3","at":210000,"until":230000},{"seat":"A1","at":230000,"until":250000},{"seat":"A2","at":250000,"until":270000},{"seat":"A3","at":270000,"until":290000},{"seat":"A1","at":290000,"until":310000},{"seat":"A2","at":310000,"until":330000},{"seat":"A3","at":330000,"until":350000},{"seat":"A1","at":350000,"until":370000},{"seat":"A2","at":370000,"until":390000},{"seat":"A3","at":390000,"until":410000},{"seat":"A1","at":410000,"until":430000},{"seat":"A2","at":430000,"until":450000},{"seat":"A3","at":450000,"until":470000},{"seat":"A1","at":470000,"until":490000}],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":360000,"within":3000}}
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
{"seq":282,"at":0,"type":"seated","seat":"A3","player":"m5","bot":false}', 3488452423);
INSERT INTO three_armies.log VALUES ('session/H6FC8CIKGZU8', 283, 'm1:command-43', '{"seq":283,"at":100,"type":"ended"}', 3822235533);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 41, '', '{"type":"over"}', 3549162074);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 42, '', '{"type":"scored","session":"H6FC8CIKGZU8","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 1643560454);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 43, 'm1:command-44', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":4,"campaign":true}}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m1","seat":"A2"}
{"type":"sat","member":"m2","seat":"A3"}
{"type":"sat","member":"m6","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"P1"}
{"type":"begun","session":"zeCQTph4qxzG"}', 2337498735);
INSERT INTO three_armies.log VALUES ('session/zeCQTph4qxzG', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"zeCQTph4qxzG","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":4,"campaign":{"ends":260000},"march":{"night":"raids","clock":"relaxed","forts":12,"goals":[6,10],"edition":2},"wishes":[{"P1":"10:00","P2":"07:00","P3":"06:00"},{"P1":"10:00","P2":"09:00","P3":"06:00"},{"P1":"08:00","P2":"07:00","P3":"09:00"},{"P1":"08:00","P2":"10:00","P3":"06:00"},{"P1":"05:00","P2":"08:00","P3":"09:00"},{"P1":"07:00","P2":"10:00","P3":"05:00"},{"P1":"06:00","P2":"10:00","P3":"08:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"07:00","P2":"04:00","P3":"05:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"09:00","P2":"08:00","P3":"05:00"},{"P1":"09:00","P2":"05:00","P3":"07:00"}],"raids":[{"seat":"P3","at":77746,"until":85746},{"seat":"P2","at":87972,"until":95972},{"seat":"P1","at":96430,"until":104430}],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":260000,"within":3000}}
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
{"seq":300,"at":0,"type":"seated","seat":"A3","player":"m2","bot":false}', 334606188);
INSERT INTO three_armies.log VALUES ('session/zeCQTph4qxzG', 301, 'm1:command-45', '{"seq":301,"at":100,"type":"ended"}', 1328431896);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 51, '', '{"type":"over"}', 74017282);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 52, '', '{"type":"scored","session":"zeCQTph4qxzG","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 3583538656);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 53, 'm1:command-46', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":5,"campaign":true}}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"A2"}
{"type":"sat","member":"m4","seat":"A3"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m1","seat":"P3"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"begun","session":"2r48brHoGzfJ"}', 3041235328);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"2r48brHoGzfJ","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":5,"campaign":{"ends":300000},"march":{"night":"turncoat","clock":"relaxed","forts":12,"goals":[4,8],"edition":2},"wishes":[{"P1":"04:00","P2":"08:00","P3":"05:00"},{"P1":"09:00","P2":"08:00","P3":"10:00"},{"P1":"09:00","P2":"04:00","P3":"06:00"},{"P1":"08:00","P2":"05:00","P3":"10:00"},{"P1":"05:00","P2":"04:00","P3":"06:00"},{"P1":"09:00","P2":"10:00","P3":"05:00"},{"P1":"06:00","P2":"04:00","P3":"07:00"},{"P1":"07:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"09:00","P3":"10:00"},{"P1":"05:00","P2":"09:00","P3":"06:00"},{"P1":"08:00","P2":"04:00","P3":"07:00"},{"P1":"09:00","P2":"05:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":{"seat":"P2","at":500},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":3000}}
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
{"seq":270,"at":0,"type":"seated","seat":"A3","player":"m4","bot":false}', 2922949207);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 271, '', '{"seq":271,"at":500,"type":"turned","seat":"P2"}', 1530103277);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 272, 'm2:command-48', '{"seq":272,"at":800,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19,"envelope":"t6cs23zk4fqb"}}
{"seq":273,"at":800,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19,"envelope":"rys676qbscg0"}}
{"seq":274,"at":800,"type":"sent","letter":{"id":"4.yg8zx3khbwfj","from":"P1","to":"A1","kind":"prepare","n":19,"envelope":"t6cs23zk4fqb"}}
{"seq":275,"at":800,"type":"sent","letter":{"id":"4.57s005rb3efs","from":"P1","to":"A2","kind":"prepare","n":19,"envelope":"rys676qbscg0"}}
{"seq":276,"at":800,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":2745,"fate":"arrive","until":null}
{"seq":277,"at":800,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":2789,"fate":"arrive","until":null}
{"seq":278,"at":800,"type":"departed","letter":"4.yg8zx3khbwfj","copy":1,"due":2745,"fate":"arrive","until":null}
{"seq":279,"at":800,"type":"departed","letter":"4.57s005rb3efs","copy":1,"due":2789,"fate":"arrive","until":null}', 3601463711);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 280, '', '{"seq":280,"at":2745,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}
{"seq":281,"at":2745,"type":"delivered","letter":"4.yg8zx3khbwfj","copy":1}', 364626039);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 282, '', '{"seq":282,"at":2789,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}
{"seq":283,"at":2789,"type":"delivered","letter":"4.57s005rb3efs","copy":1}', 139697107);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 284, 'm5:command-49', '{"seq":284,"at":2900,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"10:00"},"envelope":"eh7jr4ax1w5f"}}
{"seq":285,"at":2900,"type":"answered","by":"A1","re":"4.yg8zx3khbwfj","notebook":{"promised":19,"accepted":null},"reply":{"id":"4.rky4ewwakcak","from":"A1","to":"P1","n":19,"re":"4.yg8zx3khbwfj","kind":"promise","accepted":null,"envelope":"eh7jr4ax1w5f"}}
{"seq":286,"at":2900,"type":"galloped","by":"A1","fort":1}
{"seq":287,"at":2900,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":3400,"fate":"arrive","until":null}
{"seq":288,"at":2900,"type":"departed","letter":"4.rky4ewwakcak","copy":1,"due":3400,"fate":"arrive","until":null}', 2248784135);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 289, 'm6:command-50', '{"seq":289,"at":3000,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":290,"at":3000,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":7261,"fate":"arrive","until":null}', 1978103540);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 291, 'm6:command-51', '{"seq":291,"at":3100,"type":"answered","by":"A2","re":"4.57s005rb3efs","notebook":{"promised":19,"accepted":null},"reply":{"id":"4.ekt3kpsmzqd9","from":"A2","to":"P1","n":19,"re":"4.57s005rb3efs","kind":"promise","accepted":null}}
{"seq":292,"at":3100,"type":"departed","letter":"4.ekt3kpsmzqd9","copy":1,"due":7053,"fate":"arrive","until":null}', 3862209477);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 293, '', '{"seq":293,"at":3400,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}
{"seq":294,"at":3400,"type":"delivered","letter":"4.rky4ewwakcak","copy":1}', 971223982);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 295, '', '{"seq":295,"at":7053,"type":"delivered","letter":"4.ekt3kpsmzqd9","copy":1}', 4027772408);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 296, '', '{"seq":296,"at":7261,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 1403290305);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 297, 'm5:command-54', '{"seq":297,"at":77900,"type":"suspected","by":"A1","seat":"P2","votes":1,"needed":3}', 2889008616);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 298, 'm6:command-55', '{"seq":298,"at":78000,"type":"suspected","by":"A2","seat":"P2","votes":2,"needed":3}', 566251757);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 299, 'm4:command-56', '{"seq":299,"at":78100,"type":"suspected","by":"A3","seat":"P2","votes":3,"needed":3}
{"seq":300,"at":78100,"type":"accused","by":"A3","seat":"P2"}', 1671458362);
INSERT INTO three_armies.log VALUES ('session/2r48brHoGzfJ', 301, 'm1:command-57', '{"seq":301,"at":78200,"type":"ended"}', 1679212390);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 61, '', '{"type":"over"}', 2805984427);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 62, '', '{"type":"scored","session":"2r48brHoGzfJ","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":78200,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 1587446583);
INSERT INTO three_armies.log VALUES ('key/links', 0, '', '{"key":"pYhHSybyuE6-RwcdL6hWgRFTF862nqsPpuEUsv2nq5A"}', 3974908931);
INSERT INTO three_armies.log VALUES ('room/ZA4X3D', 0, '', '{"type":"opened","code":"ZA4X3D","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["05:00","09:00","04:00"],"level":"guided","pace":[3000,7000],"dawn":60000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"vVl2UgwZi1zy2JysMmpKjHks7EC78IBESWDa-myuDtI"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"EpLBiz-gxns3"}', 2105596074);
INSERT INTO three_armies.log VALUES ('session/EpLBiz-gxns3', 0, '', '{"format":"three-armies.record/1","id":"EpLBiz-gxns3","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"05:00","P2":"09:00","P3":"04:00"},"level":"guided","pace":[3000,7000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","parent":{"session":"NYEKpbLmf2Xn.1","seq":7}}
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
{"seq":14,"at":0,"type":"paused"}', 1285814200);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 0, '', '{"type":"opened","code":"WWN4K2","link":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1876209712);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 2, '', '{"type":"visited"}', 2494212340);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 3, 'instructor:command-58', '{"type":"section-added","section":"C"}', 3557843760);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 4, 'instructor:command-59', '{"type":"moved-to-section","records":["r8"],"released":[],"section":"C"}', 3650875971);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 5, 'instructor:command-60', '{"type":"section-renamed","section":"C","to":"夜班"}', 569966260);
INSERT INTO three_armies.log VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 0, '', '{"id":"a1abfd410973b0111c215baa879b9edc","type":"image/png","bytes":67,"data":"iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg=="}', 2572927539);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 6, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"assistant","sections":null,"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false}}', 2670227176);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 7, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"co-instructor","sections":null,"link":"bNphUZdhp4T5VTS7c_C3A47L18A7kUqqdRmsUCPmIp4","revoked":false}}', 2432349371);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 8, '', '{"type":"colleague-set","colleague":{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":false}}', 2296595677);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 9, '', '{"type":"colleague-set","colleague":{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":false}}', 1200268041);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 10, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"marker","sections":["B"],"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false}}', 3019305129);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 11, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"co-instructor","sections":null,"link":"jetECYVfgzM_z7qU5pV-DV731rlSTy89zGOMuLVpmJ4","revoked":false}}', 393124526);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 12, '', '{"type":"colleague-set","colleague":{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":true}}', 3217176687);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 13, '', '{"type":"colleague-set","colleague":{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":true}}', 1823503705);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 14, 'instructor:command-61', '{"type":"planned","steps":[{"kind":"arrive","minutes":4,"id":"0"},{"kind":"play","minutes":10,"lesson":null,"id":"2"},{"kind":"discuss","minutes":7,"id":"4"},{"kind":"play","minutes":9,"lesson":"all-at-once","id":"5"},{"kind":"discuss","minutes":8,"id":"7"},{"kind":"end","minutes":4,"id":"8"}],"step":0}
{"type":"settled","settings":{"room":{"protocol":"raft","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"step":0,"slide":0}', 3787767823);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 17, 'instructor:command-62', '{"type":"sitting-labelled","section":"A"}', 1324509750);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 18, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 3835910082);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 19, 'instructor:command-63', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603763800}', 3413760845);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 21, 'instructor:command-64', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603763900}', 1535443609);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 22, 's1:command-65', '{"type":"warmed-up","student":"s1","moves":["tA","vAB1","oA","tC","vCA1","oC"]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up two-leaders","done":true}', 1212904418);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 24, 'instructor:command-66', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603764100}', 235152723);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 25, 's1:command-67', '{"type":"posed","quiz":"ticket-1-s1","concept":"voting","seed":"a1a0dc09996d4d0e1337"}', 109002216);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 93, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 2870011166);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 25, '', '{"type":"visited"}', 635048522);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 26, '', '{"type":"visited"}', 1589940393);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 26, 's1:command-68', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"current-term-refused","source":{"kind":"question","topic":"voting","seed":"a1a0dc09996d4d0e1337","option":"reply-stale"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":8}', 3698349101);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 29, 'instructor:command-69', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"next":{"meeting":1,"section":"B"}}', 1239214122);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 30, '', '{"type":"arrived","student":"s2","token":"b_nYAdWwtV493HikRKnJzAR4JK_KJ_XOa56GJrrocJI"}', 3228919010);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 31, 'instructor:command-70', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603764800}', 1066983616);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 33, 'instructor:command-71', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603764900}', 4150427574);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 34, 's2:command-72', '{"type":"warmed-up","student":"s2","moves":["tA","vAB1","oA","tC","vCA1","oC"]}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"warm-up two-leaders","done":true}', 712919267);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 36, 'instructor:command-73', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603765100}', 765701596);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 37, 's2:command-74', '{"type":"posed","quiz":"ticket-2-s2","concept":"voting","seed":"69a6871ff2cb40adc3af"}', 3225799297);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 38, 's2:command-75', '{"type":"observed","scope":{"meeting":2},"who":"s2","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"69a6871ff2cb40adc3af","option":"reply-granted"},"ticket":true}]}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":8}', 600279687);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 41, '', '{"type":"visited"}', 621073848);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 42, '', '{"type":"arrived","student":"s3","token":"OjFWgQhQ186rq_N_YThpdk8F0lUnz5n-AomDmROgfJo"}
{"type":"went-home","students":["s3"]}', 2625948172);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 44, '', '{"type":"arrived","student":"s3","token":"OjFWgQhQ186rq_N_YThpdk8F0lUnz5n-AomDmROgfJo"}', 2295346452);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 45, 'instructor:command-76', '{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603766000}', 410764205);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 46, 'instructor:command-77', '{"type":"assigned","assignment":1,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":null,"until":null,"required":true}', 3831682509);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 47, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766500}', 3795507664);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 48, 'instructor:command-78', '{"type":"assigned","assignment":2,"task":{"kind":"own","count":1,"sealed":true},"questions":[{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}}],"uniform":true,"title":null,"until":null,"required":true}', 1026692409);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 49, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766700}', 3499779162);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 50, 'instructor:command-79', '{"type":"assigned","assignment":3,"task":{"kind":"course","items":["one-general"],"concepts":[]},"uniform":true,"title":null,"until":null,"required":true}', 3877439510);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 51, '', '{"type":"worksheet-begun","assignment":3,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766900}', 2296054795);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 52, 'instructor:command-80', '{"type":"assignment-set","assignment":1,"open":true,"until":1767643200000}', 3053222900);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 53, 'instructor:command-81', '{"type":"section-deadline-set","assignment":1,"section":"B","until":1769904000000}', 2151385233);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 54, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"two-leaders"}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 1812277375);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 57, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"raft-workshop"}', 2656050196);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 58, '', '{"type":"posed","quiz":"homework-1-p1","concept":"voting","seed":"a1f11eb9e09303912edb"}', 229572453);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 59, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"a1f11eb9e09303912edb","option":"reply-granted"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":true}', 13857675);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 62, '', '{"type":"posed","quiz":"homework-2-p1","own":0}', 2544608077);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 63, '', '{"type":"observed","scope":{"assignment":2},"who":"p1","evidence":[{"concept":null,"right":false,"helped":false,"source":{"kind":"own","index":0,"option":"a"}}]}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":true}', 1583131793);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 66, 'instructor:command-82', '{"type":"key-corrected","question":0,"key":"a","keep":true,"assignment":2,"author":{"by":"owner","at":1767603767900}}', 4090366382);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 67, '', '{"type":"attempted","assignment":3,"person":"p1","token":"n8B14NykA8HXy4nmYGHY9xiu34SKB0pXmuETZuqKE-Q","room":"888HGX","role":"A2","at":1767603768000,"lesson":"one-general"}', 1068045033);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 94, 'instructor:command-85', '{"type":"counting-begun"}
{"type":"roomed","room":"A2CPAQ"}
{"type":"placed","student":"s1","place":{"room":"A2CPAQ","seat":"P1","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"A2CPAQ","seat":"P2","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"A2CPAQ","seat":"P3","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"A2CPAQ","seat":"A1","role":"player"}}
{"type":"placed","student":"s7","place":{"room":"A2CPAQ","seat":"A2","role":"player"}}
{"type":"placed","student":"s8","place":{"room":"A2CPAQ","seat":"A3","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ","at":1767603770600}', 753513888);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 12, '', '{"seq":12,"at":1500,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1955038616);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 17, 'm2:command-506', '{"type":"guessed","member":"m2","yes":false,"right":true,"seq":6}', 3373797278);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 68, '', '{"type":"enrolled","room":"888HGX","members":{"m2":"p1"}}', 3511399348);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 192, 'm3:command-524', '{"seq":192,"at":5100,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":193,"at":5100,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9361,"fate":"arrive","until":null}', 3966964463);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 194, '', '{"seq":194,"at":9066,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 3027264555);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 69, '', '{"type":"played","room":"888HGX","session":"0thsSCa86RPN","at":1767603768000,"lesson":"one-general","scope":{"assignment":3}}', 1452278840);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 70, '', '{"type":"homework-restarted","assignment":3,"people":["p1"]}', 3968385535);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 71, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Lab 1","weight":1,"missingIsZero":false,"outOf":40}}', 1128279855);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 72, '', '{"type":"upload-set","upload":{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40}}', 1796682479);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 73, '', '{"type":"upload-set","upload":{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40,"gone":true}}', 1296420270);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 74, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Lab 1","weight":1,"missingIsZero":false,"outOf":40}}', 3801528314);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 75, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"实验 1","weight":3,"missingIsZero":true,"outOf":40}}', 74893632);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 76, '', '{"type":"visited"}', 1973157536);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 77, '', '{"type":"visited"}', 3930160446);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 78, '', '{"type":"visited"}', 2790584848);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 79, 'instructor:command-83', '{"type":"meeting-ended","meeting":2,"marks":{"s2":{"participation":100,"understanding":0,"ungraded":true}},"unmarked":["s3"],"steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"empty-handed"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"next":{"meeting":2,"section":"A"}}', 817421598);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 80, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 56745636);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 81, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 2994197209);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 82, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 1950066633);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 83, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 2802431515);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 84, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 2949578810);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 85, 'instructor:command-84', '{"type":"went-home","students":["s4","s5","s6","s7","s8"]}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"step":0,"slide":0}', 487139551);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 88, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 2424602573);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 89, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 2509982503);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 90, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 2435419708);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 91, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 1243255699);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 92, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 2220354302);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 195, '', '{"seq":195,"at":9361,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 1651643704);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 196, 'm4:command-525', '{"seq":196,"at":9700,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"08:00"}}
{"seq":197,"at":9700,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"08:00"}}
{"seq":198,"at":9700,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10928,"fate":"arrive","until":null}
{"seq":199,"at":9700,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10819,"fate":"arrive","until":null}', 1734418406);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 200, 'm1:command-526', '{"seq":200,"at":9800,"type":"paused"}', 1372592154);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 115, 'instructor:command-527', '{"type":"meeting-ended","meeting":3,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true},"s6":{"participation":100,"understanding":0,"ungraded":true},"s7":{"participation":100,"understanding":0,"ungraded":true},"s4":{"participation":100,"understanding":0,"ungraded":true}},"unmarked":["s5","s8"],"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"end","minutes":null}],"next":{"meeting":3,"section":"A"}}', 3210840724);
INSERT INTO three_armies.log VALUES ('room/A2CPAQ', 19, '', '{"type":"left","member":"m2"}
{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 2260289846);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 116, 'instructor:command-528', '{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"step":0,"slide":0}', 2268660584);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 117, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 805623799);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 118, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 1734866976);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 119, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 3597792349);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 120, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 3810914785);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 121, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 806871091);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 122, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 36669292);
INSERT INTO three_armies.log VALUES ('room/A2CPAQ', 0, '', '{"type":"opened","code":"A2CPAQ","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"WWN4K2"}
{"type":"joined","member":"m1","token":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs"}', 1201750362);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 103, '', '{"type":"enrolled","room":"A2CPAQ","members":{"m2":"s1","m3":"s4","m4":"s5","m5":"s6","m6":"s7","m7":"s8"}}
{"type":"mission-set","room":"A2CPAQ","number":1,"after":null,"campaign":true,"road":"JQCRX","clock":"relaxed"}', 2533354276);
INSERT INTO three_armies.log VALUES ('room/A2CPAQ', 2, '', '{"type":"joined","member":"m2","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}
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
{"type":"sat","member":"m7","seat":"A3"}', 101909239);
INSERT INTO three_armies.log VALUES ('room/A2CPAQ', 14, 'm1:GE-P-zsycW8m-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"JQCRX","mission":1,"campaign":true}}
{"type":"begun","session":"GnB7cyymvsnr"}', 2361972457);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"GnB7cyymvsnr","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"JQCRX","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"09:00","P2":"10:00","P3":"06:00"},{"P1":"05:00","P2":"08:00","P3":"07:00"},{"P1":"07:00","P2":"08:00","P3":"09:00"},{"P1":"05:00","P2":"10:00","P3":"04:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 620398241);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 105, '', '{"type":"played","room":"A2CPAQ","session":"GnB7cyymvsnr","at":1767603770600,"scope":{"meeting":3}}', 3759029514);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 169, 'm3:command-86', '{"seq":169,"at":800,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":800,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":800,"type":"sent","letter":{"id":"wpe36qwsym3k","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":800,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":800,"type":"sent","letter":{"id":"bc1f70mwb8n6","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":800,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1914,"fate":"arrive","until":null}
{"seq":175,"at":800,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1846,"fate":"arrive","until":null}
{"seq":176,"at":800,"type":"departed","letter":"wpe36qwsym3k","copy":1,"due":1918,"fate":"arrive","until":null}
{"seq":177,"at":800,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":2022,"fate":"arrive","until":null}
{"seq":178,"at":800,"type":"departed","letter":"bc1f70mwb8n6","copy":1,"due":2688,"fate":"arrive","until":null}', 94463979);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 179, '', '{"seq":179,"at":1846,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 3118108169);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 180, '', '{"seq":180,"at":1914,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 4291660414);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 181, '', '{"seq":181,"at":1918,"type":"delivered","letter":"wpe36qwsym3k","copy":1}', 309699941);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 182, '', '{"seq":182,"at":2022,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 3825149512);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 183, '', '{"seq":183,"at":2688,"type":"delivered","letter":"bc1f70mwb8n6","copy":1}', 2481869957);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 184, 'm2:command-88', '{"seq":184,"at":3000,"type":"sent","letter":{"id":"1.13heg9bcggx8","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":3000,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":3000,"type":"departed","letter":"1.13heg9bcggx8","copy":1,"due":4228,"fate":"arrive","until":null}
{"seq":187,"at":3000,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4989,"fate":"arrive","until":null}', 3228510185);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 188, '', '{"seq":188,"at":4228,"type":"delivered","letter":"1.13heg9bcggx8","copy":1}', 47721393);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 189, '', '{"seq":189,"at":4989,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 1474211212);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 190, 'm5:command-89', '{"seq":190,"at":5100,"type":"answered","by":"A1","re":"1.13heg9bcggx8","notebook":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"1.n39wnjb3m5x6","from":"A1","to":"P1","n":19,"re":"1.13heg9bcggx8","kind":"promise","accepted":{"n":2,"value":"05:00"}}}
{"seq":191,"at":5100,"type":"departed","letter":"1.n39wnjb3m5x6","copy":1,"due":8959,"fate":"arrive","until":null}', 1916378458);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 192, 'm6:command-90', '{"seq":192,"at":5200,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"05:00"}}}
{"seq":193,"at":5200,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9461,"fate":"arrive","until":null}', 3271971342);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 194, '', '{"seq":194,"at":8959,"type":"delivered","letter":"1.n39wnjb3m5x6","copy":1}', 2998774859);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 195, '', '{"seq":195,"at":9461,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 2093229813);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 196, 'm2:command-91', '{"seq":196,"at":9800,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"accept","n":19,"value":"05:00"}}
{"seq":197,"at":9800,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"05:00"}}
{"seq":198,"at":9800,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":10939,"fate":"arrive","until":null}
{"seq":199,"at":9800,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10919,"fate":"arrive","until":null}', 3795283936);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 200, '', '{"seq":200,"at":10919,"type":"delivered","letter":"1.vyevg48cqg54","copy":1}', 2925554922);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 201, '', '{"seq":201,"at":10939,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 555775592);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 202, 'm5:command-92', '{"seq":202,"at":11900,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"accepted","value":"05:00"}}
{"seq":203,"at":11900,"type":"galloped","by":"A1","fort":1}
{"seq":204,"at":11900,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":12400,"fate":"arrive","until":null}', 1995026757);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 205, '', '{"seq":205,"at":12400,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 1201727622);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 44, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":20}}', 688030438);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 206, 'm6:command-93', '{"seq":206,"at":12500,"type":"answered","by":"A2","re":"1.vyevg48cqg54","notebook":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"05:00"}}
{"seq":207,"at":12500,"type":"galloped","by":"A2","fort":1}
{"seq":208,"at":12500,"type":"departed","letter":"1.xmzcqszsvrmc","copy":1,"due":13000,"fate":"arrive","until":null}', 2293073820);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 209, '', '{"seq":209,"at":13000,"type":"delivered","letter":"1.xmzcqszsvrmc","copy":1}', 3288651247);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 210, 'm2:command-94', '{"seq":210,"at":13100,"type":"claimed","by":"P1","n":19,"value":"05:00","evidence":["1.rvnxxrdgpyj7","1.xmzcqszsvrmc"],"fort":1}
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
{"seq":221,"at":13100,"type":"departed","letter":"1.c9k6fex0ym5x","copy":1,"due":14100,"fate":"arrive","until":null}', 3349509914);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 222, '', '{"seq":222,"at":14100,"type":"delivered","letter":"1.2znr6d7x40j9","copy":1}
{"seq":223,"at":14100,"type":"delivered","letter":"1.5jcmwswhcbyf","copy":1}
{"seq":224,"at":14100,"type":"delivered","letter":"1.b7skq2wb123r","copy":1}
{"seq":225,"at":14100,"type":"delivered","letter":"1.c9k6fex0ym5x","copy":1}
{"seq":226,"at":14100,"type":"delivered","letter":"1.ynk97ng083vg","copy":1}
{"seq":227,"at":14100,"type":"ordered","fort":1,"army":2,"by":"A2","value":"05:00","standing":true}
{"seq":228,"at":14100,"type":"ordered","fort":1,"army":3,"by":"P3","value":"05:00","standing":true}', 549848496);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 106, 'instructor:command-95', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ","at":1767603785800}', 1961600497);
INSERT INTO three_armies.log VALUES ('room/A2CPAQ', 16, '', '{"type":"over"}', 1982213363);
INSERT INTO three_armies.log VALUES ('session/GnB7cyymvsnr', 229, '', '{"seq":229,"at":15200,"type":"ended"}', 2554035764);
INSERT INTO three_armies.log VALUES ('room/A2CPAQ', 17, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 1697088475);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 107, '', '{"type":"observed","scope":{"meeting":3},"who":"s1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"GnB7cyymvsnr.1","seq":73,"seat":"P1","decision":"move 5","command":{"type":"accept","to":["A1"],"n":19,"value":"05:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":19,"kind":"promise","accepted":{"n":2,"value":"05:00"}},{"from":"A2","n":19,"kind":"promise","accepted":{"n":1,"value":"05:00"}}]}},"ungraded":true},{"concept":"chosen","right":true,"helped":false,"source":{"kind":"move","session":"GnB7cyymvsnr.1","seq":85,"seat":"P1","decision":"move 7","command":{"type":"claim","n":19,"value":"05:00","evidence":["1.rvnxxrdgpyj7","1.xmzcqszsvrmc"]},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":19,"kind":"promise","accepted":{"n":2,"value":"05:00"}},{"from":"A2","n":19,"kind":"promise","accepted":{"n":1,"value":"05:00"}},{"from":"A1","n":19,"kind":"accepted","value":"05:00"},{"from":"A2","n":19,"kind":"accepted","value":"05:00"}]}},"ungraded":true}]}
{"type":"observed","scope":{"meeting":3},"who":"s6","evidence":[{"concept":"reporting","right":true,"helped":false,"source":{"kind":"move","session":"GnB7cyymvsnr.1","seq":67,"seat":"A1","decision":"answer 1.13heg9bcggx8","command":{"type":"answer","re":"1.13heg9bcggx8","entry":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"1.n39wnjb3m5x6","from":"A1","to":"P1","n":19,"re":"1.13heg9bcggx8","kind":"promise","accepted":{"n":2,"value":"05:00"}}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":2,"accepted":{"n":2,"value":"05:00"}},"letters":[]},"letter":{"id":"1.13heg9bcggx8","from":"P1","to":"A1","kind":"prepare","n":19}},"ungraded":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"GnB7cyymvsnr.1","seq":79,"seat":"A1","decision":"answer 1.v700bnyfbj8w","command":{"type":"answer","re":"1.v700bnyfbj8w","entry":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"accepted","value":"05:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"letters":[]},"letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"accept","n":19,"value":"05:00"}},"ungraded":true}]}
{"type":"observed","scope":{"meeting":3},"who":"s7","evidence":[{"concept":"reporting","right":true,"helped":false,"source":{"kind":"move","session":"GnB7cyymvsnr.1","seq":69,"seat":"A2","decision":"answer 1.t9tr877jb51x","command":{"type":"answer","re":"1.t9tr877jb51x","entry":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"05:00"}}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":{"n":1,"value":"05:00"}},"letters":[]},"letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}},"ungraded":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"GnB7cyymvsnr.1","seq":82,"seat":"A2","decision":"answer 1.vyevg48cqg54","command":{"type":"answer","re":"1.vyevg48cqg54","entry":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"05:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"letters":[]},"letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"05:00"}},"ungraded":true}]}
{"type":"participated","scope":{"meeting":3},"who":["s1"],"activity":"game GnB7cyymvsnr","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s4"],"activity":"game GnB7cyymvsnr","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s6"],"activity":"game GnB7cyymvsnr","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s7"],"activity":"game GnB7cyymvsnr","done":true}
{"type":"marked","session":"GnB7cyymvsnr"}', 2087059105);
INSERT INTO three_armies.log VALUES ('room/A2CPAQ', 18, '', '{"type":"scored","session":"GnB7cyymvsnr","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":15200,"progress":{"taken":1,"of":4,"road":"JQCRX","edition":2}}}', 1256131126);
INSERT INTO three_armies.log VALUES ('session/qbgK2XrWXrc0', 7, 'm1:command-507', '{"seq":7,"at":400,"type":"ended"}', 3653001857);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 18, '', '{"type":"over"}', 4134306491);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 0, '', '{"type":"opened","code":"S4B8MR","link":"7JG9s5zP-GZzBUTHc2A81G-FZaAortwTMqTXbZsCLL8","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 842393570);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 3, 'instructor:command-96', '{"type":"class-named","name":"分布式系统"}', 2379613088);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 4, '', '{"type":"visited"}', 3599215852);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 5, 'instructor:command-98', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 619018756);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 6, 'instructor:command-99', '{"type":"meeting-prepared","id":"puzzle","topic":"puzzle","protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"no-report"},{"kind":"end","minutes":null}]}', 597710618);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 19, '', '{"type":"scored","session":"qbgK2XrWXrc0","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":400}}', 2615470036);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 20, 'm2:command-508', '{"type":"reacted","member":"m2","with":"cheer"}', 2996733476);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 21, 'm1:command-509', '{"type":"readied","member":"m1","on":true}', 1475227811);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 22, 'm2:command-510', '{"type":"readied","member":"m2","on":true}', 1958851448);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 23, 'm3:command-511', '{"type":"readied","member":"m3","on":true}', 4154868921);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 7, 'instructor:command-100', '{"type":"meeting-prepared","id":"raft","topic":"raft","protocol":"raft","steps":[{"kind":"arrive","minutes":null},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}]}', 1420896059);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 8, 'instructor:command-101', '{"type":"meeting-prepared","id":"march","topic":"march","protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"firstNight":4},{"kind":"end","minutes":null}]}', 62627593);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 9, 'instructor:command-102', '{"type":"meeting-prepared","id":"spare","topic":"spare","protocol":"two-phase-commit","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}', 804043577);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 10, 'instructor:command-103', '{"type":"meeting-removed","meeting":"spare"}', 2797733502);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 11, 'instructor:command-104', '{"type":"meeting-moved","meeting":"march","before":"raft"}', 3575239567);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 12, 'instructor:command-105', '{"type":"meeting-moved","meeting":"puzzle","before":null}', 3391597796);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 13, 'instructor:command-106', '{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"no-report"},{"kind":"end","minutes":null}],"step":0,"slide":0}
{"type":"topic-set","meeting":1,"topic":"puzzle"}
{"type":"meeting-prepared","id":"puzzle","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"end","minutes":null,"id":"1"}]}', 1158344839);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 16, 'instructor:command-107', '{"type":"topic-set","meeting":1,"topic":"Quorums"}', 490555762);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 17, 'instructor:command-108', '{"type":"meeting-prepared","id":"puzzle","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"vote","minutes":2,"question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"warm-up","minutes":3,"puzzle":"no-report"},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"play","minutes":null,"lesson":"first-scene"},{"kind":"end","minutes":null}]}', 2796701486);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 18, '', '{"type":"arrived","student":"s1","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}', 1118185398);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 19, '', '{"type":"arrived","student":"s2","token":"StdodEaKOKBt3b-DBQLStSAuD8tDZUEHeGajIVHsp04"}', 2058054723);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 20, 'instructor:command-109', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"GTVGWXXNCFNVHVPKNTQZ","at":1767603794800}', 2697687054);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 22, 's1:command-110', '{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up no-report","done":true}', 3963136929);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 23, 'instructor:command-111', '{"type":"solution-shown","student":null,"attempt":{"moves":["s10","d11","d12","s20","d21","d22"],"at":1,"model":true}}', 608929199);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 24, 'instructor:command-112', '{"type":"activity-counted","meeting":1,"activity":"warm-up no-report","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up no-report","done":false,"misses":{"s2":{"seconds":1,"offline":0}}}', 789918743);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 26, 'instructor:command-113', '{"type":"activity-counted","meeting":1,"activity":"warm-up no-report","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up no-report","done":false,"misses":{"s2":{"seconds":1,"offline":0}}}
{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true},"s2":{"participation":0,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"firstNight":4},{"kind":"end","minutes":null}],"prepared":"march"}', 614082265);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 29, '', '{"type":"arrived","student":"s1","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}', 976988710);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 30, 'instructor:command-114', '{"type":"counting-begun"}
{"type":"roomed","room":"4HRMM8"}
{"type":"placed","student":"s1","place":{"room":"4HRMM8","seat":"P1","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NDJBHVCHKKWDRMHSSWQR","preview":true,"at":1767603795700}', 4072531238);
INSERT INTO three_armies.log VALUES ('room/4HRMM8', 0, '', '{"type":"opened","code":"4HRMM8","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"S4B8MR"}
{"type":"joined","member":"m1","token":"7JG9s5zP-GZzBUTHc2A81G-FZaAortwTMqTXbZsCLL8"}', 2536470847);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 34, '', '{"type":"enrolled","room":"4HRMM8","members":{"m2":"s1"}}
{"type":"mission-set","room":"4HRMM8","number":4,"after":null,"campaign":true,"road":"BDMBX","opening":"1 4"}', 1734302765);
INSERT INTO three_armies.log VALUES ('room/4HRMM8', 2, '', '{"type":"joined","member":"m2","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}
{"type":"sat","member":"m2","seat":"P1"}', 879680581);
INSERT INTO three_armies.log VALUES ('room/4HRMM8', 4, '', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"road":"BDMBX","mission":4,"campaign":true}}', 663549618);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 36, 'instructor:command-115', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NDJBHVCHKKWDRMHSSWQR","at":1767603795800}', 3503628604);
INSERT INTO three_armies.log VALUES ('room/4HRMM8', 5, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 691283164);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 37, 'instructor:command-116', '{"type":"draft-saved","homework":{"title":"Raft","until":1769904000000,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]}},"id":1}', 4163599736);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 38, 'instructor:command-117', '{"type":"draft-saved","homework":{"title":"Raft","until":1769904000000,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]}},"id":2}', 979912846);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 39, 'instructor:command-118', '{"type":"draft-saved","homework":{"title":null,"until":null,"lesson":"first-scene","own":true},"id":3}', 1924045172);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 40, 'instructor:command-119', '{"type":"draft-saved","homework":{"title":"Practice","until":null,"leftOut":true,"lesson":"first-scene","own":true},"replaces":3,"id":4}', 2925385815);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 41, 'instructor:command-120', '{"type":"draft-dropped","draft":2}', 3952281340);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 42, 'instructor:command-121', '{"type":"draft-dropped","draft":1}
{"type":"assigned","assignment":1,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":"Raft","until":1769904000000,"required":true}', 2419382351);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 24, 'm4:command-512', '{"type":"readied","member":"m4","on":true}', 1641246452);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 45, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":25}}', 2561761351);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 46, 'instructor:command-122', '{"type":"dates-set","dates":[{"meeting":1,"section":null,"at":1767614400000},{"meeting":2,"section":null,"at":1768219200000},{"meeting":"raft","section":null,"at":1768824000000},{"meeting":"puzzle","section":null,"at":1769428800000}]}', 56358804);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 47, 'instructor:command-123', '{"type":"dates-set","dates":[{"meeting":"raft","section":"Lab","at":1768996800000},{"meeting":2,"section":null,"at":null}]}', 624489015);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 48, 'instructor:command-124', '{"type":"assignment-moved","assignment":1,"meeting":1}', 1191742845);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 49, 'instructor:command-125', '{"type":"draft-saved","homework":{"title":null,"until":1769904000000,"meeting":"puzzle","task":{"kind":"puzzles","puzzles":["no-report"]}},"id":5}', 2387838766);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 50, 'instructor:command-126', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report"]},"uniform":true,"title":null,"until":1769904000000,"meeting":"raft","required":true}', 1743512280);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 51, 'instructor:command-127', '{"type":"sitting-corrected","sitting":1,"section":"Lab"}', 3543265984);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 52, '', '{"type":"visited"}', 686677065);
INSERT INTO three_armies.log VALUES ('class/S4B8MR', 53, 'instructor:command-128', '{"type":"meeting-ended","meeting":2,"marks":{},"unmarked":["s1"],"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"firstNight":4},{"kind":"end","minutes":null}],"next":{"meeting":2,"section":null}}', 975440878);
INSERT INTO three_armies.log VALUES ('room/4HRMM8', 6, '', '{"type":"left","member":"m2"}
{"type":"rekeyed","member":"m1","token":""}', 709737370);
INSERT INTO three_armies.log VALUES ('class/Q7WW3P', 0, '', '{"type":"opened","code":"Q7WW3P","link":"bIvcGchTiHtYY1umu-JMY7qJyDWaJu14D3mHgd5k7dU","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 805581818);
INSERT INTO three_armies.log VALUES ('class/Q7WW3P', 3, 'instructor:command-129', '{"type":"class-named","name":"分布式系统"}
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
{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":25}}', 204767173);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 0, '', '{"type":"opened","code":"S7K8QB","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"story":"one-after-another"}}
{"type":"joined","member":"m1","token":"8ffa0mPygHM6gRhnsaZX-I8Y4uIYJuf5wbodYlwoCOo"}', 2832724622);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 2, 'm1:command-130', '{"type":"sat","member":"m1","seat":"P1"}', 822917890);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 3, '', '{"type":"joined","member":"m2","token":"HBlRKnnejxfZp8edxImHEuH6LOZuSKm9PFZ7kGJrKk0"}', 2043016638);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 4, 'm2:command-131', '{"type":"sat","member":"m2","seat":"P2"}', 3525246030);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 5, '', '{"type":"joined","member":"m3","token":"7vnU3fF-e2_thYUGL1D9TJF8nLTpKsGgjpvVhSl5lbA"}', 4001784854);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 6, 'm3:command-132', '{"type":"sat","member":"m3","seat":"A1"}', 2311925512);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 7, '', '{"type":"joined","member":"m4","token":"xDzu5MOHlwgz7XNnJbzzPFvN106ahlQ17hhYEsLztFQ"}', 1377385810);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 8, 'm4:command-133', '{"type":"sat","member":"m4","seat":"A2"}', 593705183);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 9, '', '{"type":"joined","member":"m5","token":"r1_NRUwdNyv1gOrYQgrlQP-Oc3aOqqwFLXLxoSVQUPs"}', 1018493632);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 10, 'm5:command-134', '{"type":"sat","member":"m5","seat":"A3"}', 4213973038);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 11, 'm1:command-135', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m5","seat":"A3"}
{"type":"manned","seat":"P3","bot":true}
{"type":"begun","session":"6OjvzV07XAbn"}', 3999413833);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 0, '', '{"format":"three-armies.record/1","id":"6OjvzV07XAbn","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"guided","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"battle":true,"story":"one-after-another","scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1"},{"do":"accept","by":"P1"},{"do":"claim","by":"P1"},{"do":"prepare","by":"P2"},{"do":"claim","by":"P2"}]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m5","bot":false}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{}}
{"seq":8,"at":0,"type":"cued","seat":"P1","cue":{"step":0,"task":"prepare"}}', 1414576511);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 63, 'm4:command-147', '{"seq":63,"at":10700,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":64,"at":10700,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":11200,"fate":"arrive","until":null}', 2469319127);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 9, 'm1:command-136', '{"seq":9,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":10,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":11,"at":600,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":12,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":13,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":14,"at":600,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1100,"fate":"arrive","until":null}', 520881777);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 15, '', '{"seq":15,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":17,"at":1100,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 3768994182);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 18, 'm3:command-137', '{"seq":18,"at":2200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":19,"at":2200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2700,"fate":"arrive","until":null}', 1317049639);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 20, 'm4:command-138', '{"seq":20,"at":2300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":2300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2800,"fate":"arrive","until":null}', 3787043845);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 22, 'm5:command-139', '{"seq":22,"at":2400,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":23,"at":2400,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":2900,"fate":"arrive","until":null}', 1442176291);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 24, '', '{"seq":24,"at":2700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3573622425);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 25, '', '{"seq":25,"at":2800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3732455984);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 26, '', '{"seq":26,"at":2900,"type":"delivered","letter":"jpv1ybcc816n","copy":1}
{"seq":27,"at":2900,"type":"stepped","step":1,"say":{}}
{"seq":28,"at":2900,"type":"cued","seat":"P1","cue":{"step":1,"task":"accept","to":["A1","A2","A3"]}}', 3634237969);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 29, 'm1:command-140', '{"seq":29,"at":4000,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":30,"at":4000,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":31,"at":4000,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":32,"at":4000,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":4500,"fate":"arrive","until":null}
{"seq":33,"at":4000,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":4500,"fate":"arrive","until":null}
{"seq":34,"at":4000,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":4500,"fate":"arrive","until":null}', 2825666856);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 35, '', '{"seq":35,"at":4500,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}
{"seq":36,"at":4500,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":37,"at":4500,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 4117279798);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 38, 'm3:command-141', '{"seq":38,"at":5600,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":39,"at":5600,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":6100,"fate":"arrive","until":null}', 1723542460);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 40, 'm4:command-142', '{"seq":40,"at":5700,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":41,"at":5700,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":6200,"fate":"arrive","until":null}', 3536747791);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 42, 'm5:command-143', '{"seq":42,"at":5800,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"accepted","value":"06:00"}}
{"seq":43,"at":5800,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":6300,"fate":"arrive","until":null}', 4009147333);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 44, '', '{"seq":44,"at":6100,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 3505201496);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 45, '', '{"seq":45,"at":6200,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 344035289);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 46, '', '{"seq":46,"at":6300,"type":"delivered","letter":"yey3tebpyg4c","copy":1}
{"seq":47,"at":6300,"type":"stepped","step":2,"say":{}}
{"seq":48,"at":6300,"type":"cued","seat":"P1","cue":{"step":2,"task":"claim"}}', 2196982833);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 49, 'm1:command-144', '{"seq":49,"at":7400,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0","yey3tebpyg4c"]}
{"seq":50,"at":7400,"type":"stepped","step":3,"say":{}}
{"seq":51,"at":7400,"type":"cued","seat":"P2","cue":{"step":3,"task":"prepare"}}', 1777537244);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 52, 'm2:command-145', '{"seq":52,"at":9000,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":53,"at":9000,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":54,"at":9000,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":55,"at":9000,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":9500,"fate":"arrive","until":null}
{"seq":56,"at":9000,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":9500,"fate":"arrive","until":null}
{"seq":57,"at":9000,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":9500,"fate":"arrive","until":null}', 2123051569);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 58, '', '{"seq":58,"at":9500,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":59,"at":9500,"type":"delivered","letter":"nexthk92tjzc","copy":1}
{"seq":60,"at":9500,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}', 425519440);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 61, 'm3:command-146', '{"seq":61,"at":10600,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":62,"at":10600,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":11100,"fate":"arrive","until":null}', 990302330);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 33, 'm1:command-163', '{"seq":33,"at":7800,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 1929951964);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 34, 'm2:command-164', '{"seq":34,"at":7900,"type":"ordered","army":2,"by":"P2","value":"06:00"}', 2657689256);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 35, '', '{"seq":35,"at":9400,"type":"ended"}', 1546708141);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 65, 'm5:command-148', '{"seq":65,"at":10800,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":66,"at":10800,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":11300,"fate":"arrive","until":null}', 961547136);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 67, '', '{"seq":67,"at":11100,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 1716027637);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 68, '', '{"seq":68,"at":11200,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 1780322408);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 69, '', '{"seq":69,"at":11300,"type":"delivered","letter":"19pp3stfzpy7","copy":1}
{"seq":70,"at":11300,"type":"stepped","step":4,"say":{}}
{"seq":71,"at":11300,"type":"cued","seat":"P2","cue":{"step":4,"task":"claim"}}', 3267195692);
INSERT INTO three_armies.log VALUES ('session/6OjvzV07XAbn', 72, 'm2:command-149', '{"seq":72,"at":12400,"type":"claimed","by":"P2","n":1,"value":"06:00","evidence":["3he2zqwscbh4","8w042wxvf4e9","19pp3stfzpy7"]}
{"seq":73,"at":12400,"type":"ended"}', 1425803224);
INSERT INTO three_armies.log VALUES ('room/S7K8QB', 18, '', '{"type":"over"}', 3266528486);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 0, '', '{"type":"opened","code":"KEDE3C","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true}}
{"type":"joined","member":"m1","token":"2A_31EP5Ms1iXXrrwfrt_Onpr-RVTrjEU73eHEvXZuc"}', 2954220338);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 2, 'm1:command-150', '{"type":"sat","member":"m1","seat":"P1"}', 73255120);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 3, '', '{"type":"joined","member":"m2","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}', 3525076584);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 4, 'm2:command-151', '{"type":"sat","member":"m2","seat":"P2"}', 3880751004);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 5, '', '{"type":"joined","member":"m3","token":"rXr_OZQWfWj_D5btuMdIXbuDmg5zNiymXLmxe5de_js"}', 2867690902);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 6, 'm3:command-152', '{"type":"sat","member":"m3","seat":"A1"}', 3164363994);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 7, '', '{"type":"joined","member":"m4","token":"5U-Ed1qsWJp0uiwcFt-uRomB1zDqnibf0O2OA2eAQzs"}', 526906701);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 8, 'm4:command-153', '{"type":"sat","member":"m4","seat":"A2"}', 372394765);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 9, 'm1:command-154', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"begun","session":"7_Oy0m3mMowc"}', 1618186979);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 0, '', '{"format":"three-armies.record/1","id":"7_Oy0m3mMowc","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 2028973466);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 5, 'm1:command-155', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 2222820465);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2293448660);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 11, 'm3:command-156', '{"seq":11,"at":2100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":2100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2600,"fate":"arrive","until":null}', 1304701592);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 13, 'm4:command-157', '{"seq":13,"at":2200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":2200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2700,"fate":"arrive","until":null}', 1421851035);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 15, '', '{"seq":15,"at":2600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2035533443);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 16, '', '{"seq":16,"at":2700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 892010608);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 17, 'm1:command-158', '{"seq":17,"at":3800,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":3800,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":3800,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":4300,"fate":"arrive","until":null}
{"seq":20,"at":3800,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":4300,"fate":"arrive","until":null}', 2111546725);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 21, '', '{"seq":21,"at":4300,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":4300,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 2807135287);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 23, 'm3:command-159', '{"seq":23,"at":5400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":5400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":5900,"fate":"arrive","until":null}', 1362531564);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 25, 'm4:command-160', '{"seq":25,"at":5500,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":26,"at":5500,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":6000,"fate":"arrive","until":null}', 2687402716);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 27, '', '{"seq":27,"at":5900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 1990296105);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 28, '', '{"seq":28,"at":6000,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2433009057);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 29, 'm1:command-161', '{"seq":29,"at":7100,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 969993828);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 30, 'm1:command-162', '{"seq":30,"at":7200,"type":"sent","letter":{"id":"qh2vtk0gzt0m","from":"P1","to":"P2","kind":"announce","value":"06:00"}}
{"seq":31,"at":7200,"type":"departed","letter":"qh2vtk0gzt0m","copy":1,"due":7700,"fate":"arrive","until":null}', 2141793535);
INSERT INTO three_armies.log VALUES ('session/7_Oy0m3mMowc', 32, '', '{"seq":32,"at":7700,"type":"delivered","letter":"qh2vtk0gzt0m","copy":1}', 3079843778);
INSERT INTO three_armies.log VALUES ('room/ZX379W', 0, '', '{"type":"opened","code":"ZX379W","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true}}
{"type":"joined","member":"m1","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"l3iIAMvf6kli"}', 1305251074);
INSERT INTO three_armies.log VALUES ('session/l3iIAMvf6kli', 0, '', '{"format":"three-armies.record/1","id":"l3iIAMvf6kli","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000","parent":{"session":"7_Oy0m3mMowc","seq":7}}
{"seq":1,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":4,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":2000,"fate":"arrive","until":null}
{"seq":5,"at":500,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":500,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":500,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":500,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":500,"type":"paused"}', 1089752888);
INSERT INTO three_armies.log VALUES ('room/KEDE3C', 15, 'm1:command-165', '{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m3","seat":"P1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"begun","session":"jeb75W-jI10z"}', 3471434019);
INSERT INTO three_armies.log VALUES ('session/jeb75W-jI10z', 0, '', '{"format":"three-armies.record/1","id":"jeb75W-jI10z","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m3","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m4","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}', 2647529115);
INSERT INTO three_armies.log VALUES ('session/jeb75W-jI10z', 5, 'm3:command-166', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 820533166);
INSERT INTO three_armies.log VALUES ('session/jeb75W-jI10z', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2882452030);
INSERT INTO three_armies.log VALUES ('session/jeb75W-jI10z', 11, 'm1:command-167', '{"seq":11,"at":2100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":2100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2600,"fate":"arrive","until":null}', 4123889698);
INSERT INTO three_armies.log VALUES ('session/jeb75W-jI10z', 13, 'm2:command-168', '{"seq":13,"at":2200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":2200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2700,"fate":"arrive","until":null}', 491341864);
INSERT INTO three_armies.log VALUES ('session/jeb75W-jI10z', 15, '', '{"seq":15,"at":2600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2056877627);
INSERT INTO three_armies.log VALUES ('session/jeb75W-jI10z', 16, '', '{"seq":16,"at":2700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 920760520);
INSERT INTO three_armies.log VALUES ('session/jeb75W-jI10z', 17, 'm1:command-169', '{"seq":17,"at":3800,"type":"paused"}', 4152058207);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 0, '', '{"type":"opened","code":"PSJFKP","link":"TRSRZry8h47z9yH8vB3j1zbtnEf3NY7DW2U1O5U0c_c","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null}]}
{"type":"tickets-graded","from":1}', 3307415876);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 3, '', '{"type":"link-added","link":"VfqoH6J73h7S-fMgey-YeH2UhgSMUUF2yKLHID9Q3zM"}', 248437956);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 4, 'instructor:command-170', '{"type":"class-named","name":"CS 438"}', 280709968);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 5, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"assistant","sections":null,"link":"iI5ydKfmVzcSstq_gDj9eEc7757vB8ZKt8vkbalmlAg","revoked":false}}', 1483434368);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 6, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"assistant","sections":null,"link":"iI5ydKfmVzcSstq_gDj9eEc7757vB8ZKt8vkbalmlAg","revoked":false,"addedLinks":["lBXFAsaauG1Rat1921HfHoPYKYCwt_bR0r4T4rq5EOY"]}}', 692386276);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 7, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"assistant","sections":null,"link":"eLqF0qWMKxF7iAZhYMVf5MiYDBAvTYr7sIb8DUT8EJI","revoked":false}}', 3468022863);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 8, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"assistant","sections":null,"link":"eLqF0qWMKxF7iAZhYMVf5MiYDBAvTYr7sIb8DUT8EJI","revoked":false,"addedLinks":["zX3aQjPX3x58jm7HQewyCkkohWGevVT-MYfHBhltoBw"]}}', 1589787115);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 9, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"assistant","sections":null,"link":"eLqF0qWMKxF7iAZhYMVf5MiYDBAvTYr7sIb8DUT8EJI","revoked":true}}', 1708001368);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 10, '', '{"type":"visited"}', 2441164847);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 11, '', '{"type":"visited"}', 240892849);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 12, '', '{"type":"visited"}', 1967470930);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 13, '', '{"type":"visited"}', 3936336588);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 14, '', '{"type":"visited"}', 2205695124);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 15, '', '{"type":"visited"}', 480427786);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 16, '', '{"type":"signed-out","people":[]}', 1653678564);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 17, '', '{"type":"signed-out","people":[]}', 4158780785);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 18, '', '{"type":"visited"}', 3027448153);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 19, '', '{"type":"visited"}', 732541639);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 20, '', '{"type":"visited"}', 2834929007);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 21, '', '{"type":"arrived","student":"s1","token":"nR8vG3To3Vf7ET3LjX8gEnHLbjb5ohGgNZb-bnopC7w"}
{"type":"went-home","students":["s1"]}', 3370141958);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 23, '', '{"type":"visited"}', 3555137420);
INSERT INTO three_armies.log VALUES ('class/PSJFKP', 24, '', '{"type":"visited"}', 3120599508);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 0, '', '{"type":"opened","code":"4JSFNH","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"exam","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true}}
{"type":"joined","member":"m1","token":"DUQ0bqaIvOCWOI3tT7MK2axTVuzKA_b63BnfB1QDex8"}', 1062933781);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 2, 'm1:command-171', '{"type":"sat","member":"m1","seat":"P1"}', 1179977920);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 3, '', '{"type":"joined","member":"m2","token":"3E9JmmpVQ7Z_3phSS65j5jjP3BF-xmd4lraIdh5qlJM"}', 3310694834);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 4, 'm2:command-172', '{"type":"sat","member":"m2","seat":"P2"}', 1011171345);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 5, '', '{"type":"joined","member":"m3","token":"YM4Ry9oC8ieg6IeF3LTC3lIrm4Zs-m5M6oCylrvcdus"}', 753970160);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 6, 'm3:command-173', '{"type":"sat","member":"m3","seat":"P3"}', 364214366);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 7, '', '{"type":"joined","member":"m4","token":"zWZjbMH8e6k_WJy1X4uuWF2fbDUusLbHIxZziQ7VfxA"}', 129279369);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 8, 'm4:command-174', '{"type":"sat","member":"m4","seat":"A1"}', 638264226);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 9, '', '{"type":"joined","member":"m5","token":"3_Wbe45vuWO-mOZXckDx9JEpzP_VOwXwqBB6I9LhTYc"}', 3727085612);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 10, 'm5:command-175', '{"type":"sat","member":"m5","seat":"A2"}', 105381382);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 11, '', '{"type":"joined","member":"m6","token":"ULpOnzqE3k8UyEQeNrMRRkWxK1aznDUi7G9VfopIL7o"}', 1620093631);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 12, 'm6:command-176', '{"type":"sat","member":"m6","seat":"A3"}', 494414633);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 13, 'm1:command-177', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m5","seat":"A2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"sat","member":"m6","seat":"A3"}
{"type":"begun","session":"t_81L0yePnus"}', 3966315347);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 0, '', '{"format":"three-armies.record/1","id":"t_81L0yePnus","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"exam","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m5","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m6","bot":false}', 3649435354);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 7, 'm1:command-178', '{"seq":7,"at":700,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":700,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":700,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":700,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":11,"at":700,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":12,"at":700,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}', 1253899516);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 13, '', '{"seq":13,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":14,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":15,"at":1200,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":17,"at":1200,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":18,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":19,"at":1200,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 1535194983);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 20, 'm4:command-179', '{"seq":20,"at":1800,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":21,"at":1800,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2300,"fate":"arrive","until":null}', 3643268919);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 22, 'm5:command-180', '{"seq":22,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":23,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2400,"fate":"arrive","until":null}', 3099289716);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 24, 'm6:command-181', '{"seq":24,"at":2000,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":25,"at":2000,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":2500,"fate":"arrive","until":null}', 2508765781);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 26, '', '{"seq":26,"at":2300,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 925160247);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 27, '', '{"seq":27,"at":2400,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3505760550);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 28, '', '{"seq":28,"at":2500,"type":"delivered","letter":"jpv1ybcc816n","copy":1}', 3074345217);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 29, 'm1:command-182', '{"seq":29,"at":3100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":30,"at":3100,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":31,"at":3100,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":32,"at":3100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":33,"at":3100,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":34,"at":3100,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":3600,"fate":"arrive","until":null}', 1213664853);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 35, '', '{"seq":35,"at":3600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":36,"at":3600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":37,"at":3600,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 1334761088);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 92, 'm6:command-193', '{"seq":92,"at":8200,"type":"answered","by":"A3","re":"gjxcpzff7wph","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"etbdrmmfzchx","from":"A3","to":"P2","n":2,"re":"gjxcpzff7wph","kind":"accepted","value":"07:00"}}
{"seq":93,"at":8200,"type":"departed","letter":"etbdrmmfzchx","copy":1,"due":8700,"fate":"arrive","until":null}', 2717003563);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 13, '', '{"seq":13,"at":1600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 4128355713);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 38, 'm2:command-183', '{"seq":38,"at":4200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":39,"at":4200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":40,"at":4200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":41,"at":4200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":42,"at":4200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":43,"at":4200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}', 4060660567);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 44, 'm5:command-184', '{"seq":44,"at":4300,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":45,"at":4300,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":4800,"fate":"arrive","until":null}', 1653342383);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 46, '', '{"seq":46,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":47,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":48,"at":4700,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}
{"seq":49,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":50,"at":4700,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":51,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":52,"at":4700,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 2036323590);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 53, '', '{"seq":53,"at":4800,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2119263564);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 54, 'm4:command-185', '{"seq":54,"at":5400,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}}
{"seq":55,"at":5400,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":5900,"fate":"arrive","until":null}', 149779893);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 56, 'm5:command-186', '{"seq":56,"at":5500,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":null}}
{"seq":57,"at":5500,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":6000,"fate":"arrive","until":null}', 2248676271);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 58, 'm6:command-187', '{"seq":58,"at":5600,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":null}}
{"seq":59,"at":5600,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":6100,"fate":"arrive","until":null}
{"seq":60,"at":5600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":5600,"fate":"arrive","until":null}
{"seq":61,"at":5600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":62,"at":5600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":5600,"fate":"arrive","until":null}
{"seq":63,"at":5600,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}', 2957411534);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 64, '', '{"seq":64,"at":5900,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 3169419209);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 65, '', '{"seq":65,"at":6000,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 1639448366);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 66, '', '{"seq":66,"at":6100,"type":"delivered","letter":"19pp3stfzpy7","copy":1}', 3441926405);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 67, 'm4:command-188', '{"seq":67,"at":6700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":2,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"reject","promised":2}}
{"seq":68,"at":6700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":7200,"fate":"arrive","until":null}', 3516674556);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 69, 'm6:command-189', '{"seq":69,"at":6800,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":2,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":2}}
{"seq":70,"at":6800,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":7300,"fate":"arrive","until":null}', 3743112077);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 71, 'm2:command-190', '{"seq":71,"at":6900,"type":"sent","letter":{"id":"4wpcgybsdhqc","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":72,"at":6900,"type":"sent","letter":{"id":"88svfraf356z","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":73,"at":6900,"type":"sent","letter":{"id":"gjxcpzff7wph","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":74,"at":6900,"type":"departed","letter":"4wpcgybsdhqc","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":75,"at":6900,"type":"departed","letter":"88svfraf356z","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":76,"at":6900,"type":"departed","letter":"gjxcpzff7wph","copy":1,"due":7400,"fate":"arrive","until":null}', 2727907621);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 77, '', '{"seq":77,"at":7200,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 438023127);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 78, '', '{"seq":78,"at":7300,"type":"delivered","letter":"yey3tebpyg4c","copy":1}', 1796137602);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 79, '', '{"seq":79,"at":7400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":80,"at":7400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":81,"at":7400,"type":"delivered","letter":"4wpcgybsdhqc","copy":1}
{"seq":82,"at":7400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":83,"at":7400,"type":"delivered","letter":"gjxcpzff7wph","copy":1}', 2113749923);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 84, 'm3:command-191', '{"seq":84,"at":8000,"type":"sent","letter":{"id":"yy7z96swqcsr","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":85,"at":8000,"type":"sent","letter":{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":86,"at":8000,"type":"sent","letter":{"id":"cc40tv2ymqsp","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":87,"at":8000,"type":"departed","letter":"yy7z96swqcsr","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":88,"at":8000,"type":"departed","letter":"beakkjw1pva7","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":89,"at":8000,"type":"departed","letter":"cc40tv2ymqsp","copy":1,"due":8500,"fate":"arrive","until":null}', 49332945);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 90, 'm4:command-192', '{"seq":90,"at":8100,"type":"answered","by":"A1","re":"4wpcgybsdhqc","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"sz7bspyq08qv","from":"A1","to":"P2","n":2,"re":"4wpcgybsdhqc","kind":"accepted","value":"07:00"}}
{"seq":91,"at":8100,"type":"departed","letter":"sz7bspyq08qv","copy":1,"due":8600,"fate":"arrive","until":null}', 1264468313);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 147, '', '{"seq":147,"at":12500,"type":"delivered","letter":"48264br5xezk","copy":1}', 779011938);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 35, '', '{"type":"enrolled","room":"2BN2GZ","members":{"m2":"p1"}}', 1368749786);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 94, '', '{"seq":94,"at":8500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":95,"at":8500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":96,"at":8500,"type":"delivered","letter":"yy7z96swqcsr","copy":1}
{"seq":97,"at":8500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":98,"at":8500,"type":"delivered","letter":"beakkjw1pva7","copy":1}
{"seq":99,"at":8500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":100,"at":8500,"type":"delivered","letter":"cc40tv2ymqsp","copy":1}', 1745516960);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 101, '', '{"seq":101,"at":8600,"type":"delivered","letter":"sz7bspyq08qv","copy":1}', 3909613338);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 102, '', '{"seq":102,"at":8700,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":null,"fate":"arrive","until":null}', 3904082364);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 103, 'm4:command-194', '{"seq":103,"at":9300,"type":"answered","by":"A1","re":"yy7z96swqcsr","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"7m53an79ps4v","from":"A1","to":"P3","n":3,"re":"yy7z96swqcsr","kind":"promise","accepted":null}}
{"seq":104,"at":9300,"type":"departed","letter":"7m53an79ps4v","copy":1,"due":9800,"fate":"arrive","until":null}', 2646299236);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 105, 'm5:command-195', '{"seq":105,"at":9400,"type":"answered","by":"A2","re":"beakkjw1pva7","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5x1rs5g30k9f","from":"A2","to":"P3","n":3,"re":"beakkjw1pva7","kind":"promise","accepted":null}}
{"seq":106,"at":9400,"type":"departed","letter":"5x1rs5g30k9f","copy":1,"due":9900,"fate":"arrive","until":null}
{"seq":107,"at":9400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":9400,"fate":"arrive","until":null}
{"seq":108,"at":9400,"type":"delivered","letter":"88svfraf356z","copy":1}', 1300248676);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 109, 'm6:command-196', '{"seq":109,"at":9500,"type":"answered","by":"A3","re":"cc40tv2ymqsp","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"8e91nk2nps0e","from":"A3","to":"P3","n":3,"re":"cc40tv2ymqsp","kind":"promise","accepted":null}}
{"seq":110,"at":9500,"type":"departed","letter":"8e91nk2nps0e","copy":1,"due":10000,"fate":"arrive","until":null}', 1690178559);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 111, '', '{"seq":111,"at":9800,"type":"delivered","letter":"7m53an79ps4v","copy":1}', 4193530118);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 112, '', '{"seq":112,"at":9900,"type":"delivered","letter":"5x1rs5g30k9f","copy":1}', 3472393794);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 113, '', '{"seq":113,"at":10000,"type":"delivered","letter":"8e91nk2nps0e","copy":1}', 2798709036);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 114, 'm5:command-197', '{"seq":114,"at":10600,"type":"answered","by":"A2","re":"88svfraf356z","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5wfcyth1kfb3","from":"A2","to":"P2","n":2,"re":"88svfraf356z","kind":"reject","promised":3}}
{"seq":115,"at":10600,"type":"departed","letter":"5wfcyth1kfb3","copy":1,"due":11100,"fate":"arrive","until":null}', 405542061);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 116, 'm3:command-198', '{"seq":116,"at":10700,"type":"sent","letter":{"id":"26nygqtcy1ce","from":"P3","to":"A1","kind":"accept","n":3,"value":"08:00"}}
{"seq":117,"at":10700,"type":"sent","letter":{"id":"kk25pr667e3k","from":"P3","to":"A2","kind":"accept","n":3,"value":"08:00"}}
{"seq":118,"at":10700,"type":"sent","letter":{"id":"v31nv43p1c3h","from":"P3","to":"A3","kind":"accept","n":3,"value":"08:00"}}
{"seq":119,"at":10700,"type":"departed","letter":"26nygqtcy1ce","copy":1,"due":11200,"fate":"arrive","until":null}
{"seq":120,"at":10700,"type":"departed","letter":"kk25pr667e3k","copy":1,"due":11200,"fate":"arrive","until":null}
{"seq":121,"at":10700,"type":"departed","letter":"v31nv43p1c3h","copy":1,"due":11200,"fate":"arrive","until":null}', 1738318367);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 122, '', '{"seq":122,"at":11100,"type":"delivered","letter":"5wfcyth1kfb3","copy":1}', 1755978393);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 123, '', '{"seq":123,"at":11200,"type":"diverted","letter":"kk25pr667e3k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":124,"at":11200,"type":"diverted","letter":"v31nv43p1c3h","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":125,"at":11200,"type":"delivered","letter":"26nygqtcy1ce","copy":1}
{"seq":126,"at":11200,"type":"diverted","letter":"kk25pr667e3k","copy":1,"due":11200,"fate":"arrive","until":null}
{"seq":127,"at":11200,"type":"delivered","letter":"kk25pr667e3k","copy":1}
{"seq":128,"at":11200,"type":"diverted","letter":"v31nv43p1c3h","copy":1,"due":11200,"fate":"arrive","until":null}
{"seq":129,"at":11200,"type":"delivered","letter":"v31nv43p1c3h","copy":1}', 761162754);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 130, 'm4:command-199', '{"seq":130,"at":11800,"type":"answered","by":"A1","re":"26nygqtcy1ce","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"sqp8b98s3ts9","from":"A1","to":"P3","n":3,"re":"26nygqtcy1ce","kind":"accepted","value":"08:00"}}
{"seq":131,"at":11800,"type":"departed","letter":"sqp8b98s3ts9","copy":1,"due":12300,"fate":"arrive","until":null}', 67329127);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 132, 'm5:command-200', '{"seq":132,"at":11900,"type":"answered","by":"A2","re":"kk25pr667e3k","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"vm6apw7vp1vm","from":"A2","to":"P3","n":3,"re":"kk25pr667e3k","kind":"accepted","value":"08:00"}}
{"seq":133,"at":11900,"type":"departed","letter":"vm6apw7vp1vm","copy":1,"due":12400,"fate":"arrive","until":null}
{"seq":134,"at":11900,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":11900,"fate":"arrive","until":null}
{"seq":135,"at":11900,"type":"delivered","letter":"etbdrmmfzchx","copy":1}', 993890579);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 136, 'm6:command-201', '{"seq":136,"at":12000,"type":"answered","by":"A3","re":"v31nv43p1c3h","notebook":{"promised":3,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"48264br5xezk","from":"A3","to":"P3","n":3,"re":"v31nv43p1c3h","kind":"accepted","value":"08:00"}}
{"seq":137,"at":12000,"type":"departed","letter":"48264br5xezk","copy":1,"due":12500,"fate":"arrive","until":null}', 2844235352);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 138, 'm2:command-202', '{"seq":138,"at":12100,"type":"claimed","by":"P2","n":2,"value":"07:00","evidence":["sz7bspyq08qv","etbdrmmfzchx"]}', 2792447584);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 139, 'm2:command-203', '{"seq":139,"at":12200,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"announce","value":"07:00"}}
{"seq":140,"at":12200,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"announce","value":"07:00"}}
{"seq":141,"at":12200,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":12700,"fate":"arrive","until":null}
{"seq":142,"at":12200,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":12700,"fate":"arrive","until":null}', 4247832507);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 143, '', '{"seq":143,"at":12300,"type":"delivered","letter":"sqp8b98s3ts9","copy":1}', 2725450021);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 144, 'm2:command-204', '{"seq":144,"at":12300,"type":"ordered","army":2,"by":"P2","value":"07:00"}', 686493732);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 145, '', '{"seq":145,"at":12400,"type":"delivered","letter":"vm6apw7vp1vm","copy":1}', 332444054);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 146, 'm3:command-205', '{"seq":146,"at":12400,"type":"claimed","by":"P3","n":3,"value":"08:00","evidence":["sqp8b98s3ts9","vm6apw7vp1vm"]}', 871885322);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 148, 'm3:command-206', '{"seq":148,"at":12500,"type":"sent","letter":{"id":"ted6txke753d","from":"P3","to":"P1","kind":"announce","value":"08:00"}}
{"seq":149,"at":12500,"type":"sent","letter":{"id":"q5thepmfvxyh","from":"P3","to":"P2","kind":"announce","value":"08:00"}}
{"seq":150,"at":12500,"type":"departed","letter":"ted6txke753d","copy":1,"due":13000,"fate":"arrive","until":null}
{"seq":151,"at":12500,"type":"departed","letter":"q5thepmfvxyh","copy":1,"due":13000,"fate":"arrive","until":null}', 4072851836);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 152, 'm3:command-207', '{"seq":152,"at":12600,"type":"ordered","army":3,"by":"P3","value":"08:00"}', 2070937922);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 153, '', '{"seq":153,"at":12700,"type":"diverted","letter":"tc2mt8tmrynj","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":154,"at":12700,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 2135120748);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 155, '', '{"seq":155,"at":13000,"type":"diverted","letter":"ted6txke753d","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":156,"at":13000,"type":"diverted","letter":"q5thepmfvxyh","copy":1,"due":null,"fate":"arrive","until":null}', 2482750431);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 157, 'm1:command-208', '{"seq":157,"at":13700,"type":"ordered","army":1,"by":"P1","value":"07:00"}
{"seq":158,"at":13700,"type":"diverted","letter":"tc2mt8tmrynj","copy":1,"due":14200,"fate":"arrive","until":null}
{"seq":159,"at":13700,"type":"diverted","letter":"ted6txke753d","copy":1,"due":14200,"fate":"arrive","until":null}
{"seq":160,"at":13700,"type":"diverted","letter":"q5thepmfvxyh","copy":1,"due":14200,"fate":"arrive","until":null}', 3742811694);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 161, '', '{"seq":161,"at":14200,"type":"delivered","letter":"q5thepmfvxyh","copy":1}
{"seq":162,"at":14200,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}
{"seq":163,"at":14200,"type":"delivered","letter":"ted6txke753d","copy":1}', 1270520977);
INSERT INTO three_armies.log VALUES ('session/t_81L0yePnus', 164, '', '{"seq":164,"at":15200,"type":"ended"}', 1797655844);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 20, '', '{"type":"over"}', 910344399);
INSERT INTO three_armies.log VALUES ('room/4JSFNH', 21, 'm1:command-209', '{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m4","seat":"P1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m5","seat":"P2"}
{"type":"sat","member":"m3","seat":"A3"}
{"type":"sat","member":"m6","seat":"P3"}
{"type":"begun","session":"QnNSkGaJOwwn"}', 989504902);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 0, '', '{"format":"three-armies.record/1","id":"QnNSkGaJOwwn","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"exam","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m5","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m6","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m3","bot":false}', 3234594404);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 7, 'm4:command-210', '{"seq":7,"at":700,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":700,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":700,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":700,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":11,"at":700,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":12,"at":700,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}', 2589302842);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 13, '', '{"seq":13,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":14,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":15,"at":1200,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1200,"type":"diverted","letter":"hpzt2x6tgen5","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":17,"at":1200,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":18,"at":1200,"type":"diverted","letter":"ks4dfn2kw2d2","copy":1,"due":1200,"fate":"arrive","until":null}
{"seq":19,"at":1200,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 2156225240);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 20, 'm1:command-211', '{"seq":20,"at":1800,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":21,"at":1800,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2300,"fate":"arrive","until":null}', 485779004);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 22, 'm2:command-212', '{"seq":22,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":23,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2400,"fate":"arrive","until":null}', 1739975171);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 24, 'm3:command-213', '{"seq":24,"at":2000,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":25,"at":2000,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":2500,"fate":"arrive","until":null}', 1359249541);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 26, '', '{"seq":26,"at":2300,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1692621690);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 27, '', '{"seq":27,"at":2400,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2201100651);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 28, '', '{"seq":28,"at":2500,"type":"delivered","letter":"jpv1ybcc816n","copy":1}', 3841540428);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 29, 'm4:command-214', '{"seq":29,"at":3100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":30,"at":3100,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":31,"at":3100,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":32,"at":3100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":33,"at":3100,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":3600,"fate":"arrive","until":null}
{"seq":34,"at":3100,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":3600,"fate":"arrive","until":null}', 1679574948);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 35, '', '{"seq":35,"at":3600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":36,"at":3600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":37,"at":3600,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 476496734);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 15, '', '{"seq":15,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 247054022);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 38, 'm5:command-215', '{"seq":38,"at":4200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":39,"at":4200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":40,"at":4200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":41,"at":4200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":42,"at":4200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":43,"at":4200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}', 2356583133);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 44, 'm2:command-216', '{"seq":44,"at":4300,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":45,"at":4300,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":4800,"fate":"arrive","until":null}', 2375759256);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 46, '', '{"seq":46,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":47,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":48,"at":4700,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}
{"seq":49,"at":4700,"type":"diverted","letter":"70y4nqbzzy0k","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":50,"at":4700,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":51,"at":4700,"type":"diverted","letter":"nexthk92tjzc","copy":1,"due":4700,"fate":"arrive","until":null}
{"seq":52,"at":4700,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 2723905721);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 53, '', '{"seq":53,"at":4800,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 764865793);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 54, 'm1:command-217', '{"seq":54,"at":5400,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}}
{"seq":55,"at":5400,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":5900,"fate":"arrive","until":null}', 3428929381);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 56, 'm2:command-218', '{"seq":56,"at":5500,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":57,"at":5500,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":6000,"fate":"arrive","until":null}', 3471712027);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 58, 'm3:command-219', '{"seq":58,"at":5600,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":null},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":null}}
{"seq":59,"at":5600,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":6100,"fate":"arrive","until":null}
{"seq":60,"at":5600,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":5600,"fate":"arrive","until":null}
{"seq":61,"at":5600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":62,"at":5600,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":5600,"fate":"arrive","until":null}
{"seq":63,"at":5600,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}', 4222149056);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 64, '', '{"seq":64,"at":5900,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 4012832644);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 65, '', '{"seq":65,"at":6000,"type":"diverted","letter":"8w042wxvf4e9","copy":1,"due":null,"fate":"arrive","until":null}', 603832648);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 66, '', '{"seq":66,"at":6100,"type":"delivered","letter":"19pp3stfzpy7","copy":1}', 2665490760);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 67, 'm1:command-220', '{"seq":67,"at":6700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":2,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"reject","promised":2}}
{"seq":68,"at":6700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":7200,"fate":"arrive","until":null}', 1667276792);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 69, 'm3:command-221', '{"seq":69,"at":6800,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":2,"accepted":null},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"reject","promised":2}}
{"seq":70,"at":6800,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":7300,"fate":"arrive","until":null}', 1843918217);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 71, 'm5:command-222', '{"seq":71,"at":6900,"type":"sent","letter":{"id":"4wpcgybsdhqc","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":72,"at":6900,"type":"sent","letter":{"id":"88svfraf356z","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":73,"at":6900,"type":"sent","letter":{"id":"gjxcpzff7wph","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":74,"at":6900,"type":"departed","letter":"4wpcgybsdhqc","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":75,"at":6900,"type":"departed","letter":"88svfraf356z","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":76,"at":6900,"type":"departed","letter":"gjxcpzff7wph","copy":1,"due":7400,"fate":"arrive","until":null}', 684618191);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 77, '', '{"seq":77,"at":7200,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 1239169946);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 78, '', '{"seq":78,"at":7300,"type":"delivered","letter":"yey3tebpyg4c","copy":1}', 952724175);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 79, '', '{"seq":79,"at":7400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":80,"at":7400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":81,"at":7400,"type":"delivered","letter":"4wpcgybsdhqc","copy":1}
{"seq":82,"at":7400,"type":"diverted","letter":"gjxcpzff7wph","copy":1,"due":7400,"fate":"arrive","until":null}
{"seq":83,"at":7400,"type":"delivered","letter":"gjxcpzff7wph","copy":1}', 1129405757);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 84, 'm6:command-223', '{"seq":84,"at":8000,"type":"sent","letter":{"id":"yy7z96swqcsr","from":"P3","to":"A1","kind":"prepare","n":3}}
{"seq":85,"at":8000,"type":"sent","letter":{"id":"beakkjw1pva7","from":"P3","to":"A2","kind":"prepare","n":3}}
{"seq":86,"at":8000,"type":"sent","letter":{"id":"cc40tv2ymqsp","from":"P3","to":"A3","kind":"prepare","n":3}}
{"seq":87,"at":8000,"type":"departed","letter":"yy7z96swqcsr","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":88,"at":8000,"type":"departed","letter":"beakkjw1pva7","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":89,"at":8000,"type":"departed","letter":"cc40tv2ymqsp","copy":1,"due":8500,"fate":"arrive","until":null}', 1897128294);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 90, 'm1:command-224', '{"seq":90,"at":8100,"type":"answered","by":"A1","re":"4wpcgybsdhqc","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"sz7bspyq08qv","from":"A1","to":"P2","n":2,"re":"4wpcgybsdhqc","kind":"accepted","value":"07:00"}}
{"seq":91,"at":8100,"type":"departed","letter":"sz7bspyq08qv","copy":1,"due":8600,"fate":"arrive","until":null}', 1570283429);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 16, '', '{"seq":16,"at":1800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3809971839);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 92, 'm3:command-225', '{"seq":92,"at":8200,"type":"answered","by":"A3","re":"gjxcpzff7wph","notebook":{"promised":2,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"etbdrmmfzchx","from":"A3","to":"P2","n":2,"re":"gjxcpzff7wph","kind":"accepted","value":"07:00"}}
{"seq":93,"at":8200,"type":"departed","letter":"etbdrmmfzchx","copy":1,"due":8700,"fate":"arrive","until":null}', 3073700311);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 94, '', '{"seq":94,"at":8500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":95,"at":8500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":null,"fate":"arrive","until":null}
{"seq":96,"at":8500,"type":"delivered","letter":"yy7z96swqcsr","copy":1}
{"seq":97,"at":8500,"type":"diverted","letter":"beakkjw1pva7","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":98,"at":8500,"type":"delivered","letter":"beakkjw1pva7","copy":1}
{"seq":99,"at":8500,"type":"diverted","letter":"cc40tv2ymqsp","copy":1,"due":8500,"fate":"arrive","until":null}
{"seq":100,"at":8500,"type":"delivered","letter":"cc40tv2ymqsp","copy":1}', 856675304);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 101, '', '{"seq":101,"at":8600,"type":"delivered","letter":"sz7bspyq08qv","copy":1}', 1337171591);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 102, '', '{"seq":102,"at":8700,"type":"diverted","letter":"etbdrmmfzchx","copy":1,"due":null,"fate":"arrive","until":null}', 3263721719);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 103, 'm1:command-226', '{"seq":103,"at":9300,"type":"answered","by":"A1","re":"yy7z96swqcsr","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"7m53an79ps4v","from":"A1","to":"P3","n":3,"re":"yy7z96swqcsr","kind":"promise","accepted":{"n":2,"value":"07:00"}}}
{"seq":104,"at":9300,"type":"departed","letter":"7m53an79ps4v","copy":1,"due":9800,"fate":"arrive","until":null}', 1275195286);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 105, 'm2:command-227', '{"seq":105,"at":9400,"type":"answered","by":"A2","re":"beakkjw1pva7","notebook":{"promised":3,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"5x1rs5g30k9f","from":"A2","to":"P3","n":3,"re":"beakkjw1pva7","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":106,"at":9400,"type":"departed","letter":"5x1rs5g30k9f","copy":1,"due":9900,"fate":"arrive","until":null}
{"seq":107,"at":9400,"type":"diverted","letter":"88svfraf356z","copy":1,"due":9400,"fate":"arrive","until":null}
{"seq":108,"at":9400,"type":"delivered","letter":"88svfraf356z","copy":1}', 4154989267);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 109, 'm3:command-228', '{"seq":109,"at":9500,"type":"answered","by":"A3","re":"cc40tv2ymqsp","notebook":{"promised":3,"accepted":{"n":2,"value":"07:00"}},"reply":{"id":"8e91nk2nps0e","from":"A3","to":"P3","n":3,"re":"cc40tv2ymqsp","kind":"promise","accepted":{"n":2,"value":"07:00"}}}
{"seq":110,"at":9500,"type":"departed","letter":"8e91nk2nps0e","copy":1,"due":10000,"fate":"arrive","until":null}', 2329740819);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 111, '', '{"seq":111,"at":9800,"type":"diverted","letter":"7m53an79ps4v","copy":1,"due":null,"fate":"arrive","until":null}', 3248110283);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 112, '', '{"seq":112,"at":9900,"type":"delivered","letter":"5x1rs5g30k9f","copy":1}', 1749872607);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 113, '', '{"seq":113,"at":10000,"type":"diverted","letter":"8e91nk2nps0e","copy":1,"due":null,"fate":"arrive","until":null}', 3838554461);
INSERT INTO three_armies.log VALUES ('session/QnNSkGaJOwwn', 114, 'm1:command-229', '{"seq":114,"at":10600,"type":"paused"}', 3922486578);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 0, '', '{"type":"opened","code":"D9AA97","link":"un5FOSMdYBet00Nrr_oU-W3g4ipbByvkig292HxMFUI","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles"},{"kind":"vote","minutes":null,"id":"vote","question":{"text":"A majority? (vote)","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"vote","minutes":null,"id":"again","question":{"text":"A majority? (again)","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"ticket","minutes":null,"id":"ticket","concepts":["promising"],"questions":[{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}]},{"kind":"end","minutes":null,"id":"end"}]}
{"type":"tickets-graded","from":1}', 3526152021);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 3, '', '{"type":"visited"}', 400361969);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 4, '', '{"type":"arrived","student":"s1","token":"t_ZaxwtIB8Im-OEU3RGFP2NYAH1RdwqC8lhk3x1N8_Y"}', 3274878518);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 5, '', '{"type":"arrived","student":"s2","token":"f3JWnoWlS5KR3FG2r-plQzDcliss01m_V00uvg4eTLI"}', 2983218758);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 6, '', '{"type":"arrived","student":"s3","token":"QvLz3eH6NIVzhbqYGG42Y1Sy_LKs1I6nXki4hgwKd5Y"}', 1099347577);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 7, '', '{"type":"arrived","student":"s4","token":"_NyBFL3uLkfYczy1xXxAPSncBEuety3Dx_VuWjnDhSQ"}', 1459280062);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 8, '', '{"type":"arrived","student":"s5","token":"toHptUPh_QAGmC8OYHkwyMUKj59pOS39lUBOpQWzmcw"}', 3102042133);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 9, '', '{"type":"arrived","student":"s6","token":"248laxP33CMtWDg8BXub4FBFBZkRMoarO8HoaPc8hlg"}', 252277549);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 10, 'instructor:command-230', '{"type":"counting-begun"}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603870900}', 2842659553);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 13, '', '{"type":"roomed","room":"NBV38B"}
{"type":"placed","student":"s1","place":{"room":"NBV38B","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"NBV38B","seat":"A2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"NBV38B","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"NBV38B","seat":"A1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"NBV38B","seat":"P2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"NBV38B","seat":"A3","role":"player"}}', 749282096);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 0, '', '{"type":"opened","code":"NBV38B","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"D9AA97"}
{"type":"joined","member":"m1","token":"un5FOSMdYBet00Nrr_oU-W3g4ipbByvkig292HxMFUI"}', 3736315362);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 20, '', '{"type":"enrolled","room":"NBV38B","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4","m6":"s5","m7":"s6"}}
{"type":"battle-set","room":"NBV38B","number":1,"after":null,"step":"battles","earlier":0}', 2810040339);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 45, '', '{"type":"scored","room":"MGJ8CY","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603955800}}', 3038346666);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 2, '', '{"type":"joined","member":"m2","token":"t_ZaxwtIB8Im-OEU3RGFP2NYAH1RdwqC8lhk3x1N8_Y"}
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
{"type":"sat","member":"m7","seat":"A3"}', 78574241);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 14, 'm1:ZhYsa32JsHRk-start', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true}}
{"type":"in-series","number":1}
{"type":"begun","session":"1mS8HklZ9CpA"}', 1349725138);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 0, '', '{"format":"three-armies.record/1","id":"1mS8HklZ9CpA","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m6","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 3906767118);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 22, '', '{"type":"played","room":"NBV38B","session":"1mS8HklZ9CpA","at":1767603870900,"scope":{"meeting":1}}', 2083821866);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 7, 'm2:command-231', '{"seq":7,"at":800,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":800,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":800,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":800,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":2477,"fate":"arrive","until":null}
{"seq":11,"at":800,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1880,"fate":"arrive","until":null}
{"seq":12,"at":800,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1947,"fate":"arrive","until":null}', 1578962774);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 13, '', '{"seq":13,"at":1880,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 1681158479);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 14, 'm3:command-232', '{"seq":14,"at":1900,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":15,"at":1900,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":3360,"fate":"arrive","until":null}', 945037486);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 16, '', '{"seq":16,"at":1947,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 387998694);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 17, '', '{"seq":17,"at":2477,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1916922497);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 18, 'm5:command-233', '{"seq":18,"at":3000,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":19,"at":3000,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":4826,"fate":"arrive","until":null}', 401040457);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 20, '', '{"seq":20,"at":3360,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2320499131);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 21, '', '{"seq":21,"at":4826,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 838511750);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 22, 'm2:command-234', '{"seq":22,"at":5100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":23,"at":5100,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":24,"at":5100,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":25,"at":5100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":7014,"fate":"arrive","until":null}
{"seq":26,"at":5100,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":6657,"fate":"arrive","until":null}
{"seq":27,"at":5100,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":7070,"fate":"arrive","until":null}', 3712894875);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 28, 'm6:command-235', '{"seq":28,"at":6200,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":29,"at":6200,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":30,"at":6200,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":31,"at":6200,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":7597,"fate":"arrive","until":null}
{"seq":32,"at":6200,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":7500,"fate":"arrive","until":null}
{"seq":33,"at":6200,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":8032,"fate":"arrive","until":null}', 3375400177);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 34, '', '{"seq":34,"at":6657,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 2067193101);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 35, '', '{"seq":35,"at":7014,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":null,"fate":"arrive","until":null}', 2674287634);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 36, '', '{"seq":36,"at":7070,"type":"diverted","letter":"2rqek3pxv7e0","copy":1,"due":null,"fate":"arrive","until":null}', 4155377998);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 37, 'm3:command-236', '{"seq":37,"at":7300,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":38,"at":7300,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":9087,"fate":"arrive","until":null}', 2714645949);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 39, '', '{"seq":39,"at":7500,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}', 3606366933);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 40, '', '{"seq":40,"at":7597,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}', 1826925108);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 41, '', '{"seq":41,"at":8032,"type":"delivered","letter":"nexthk92tjzc","copy":1}', 982209415);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 42, 'm5:command-237', '{"seq":42,"at":8400,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}}
{"seq":43,"at":8400,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":9629,"fate":"arrive","until":null}', 343804019);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 44, 'm3:command-238', '{"seq":44,"at":8500,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":null}}
{"seq":45,"at":8500,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":9902,"fate":"arrive","until":null}', 665199888);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 46, '', '{"seq":46,"at":9087,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3559435671);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 47, '', '{"seq":47,"at":9629,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 985268399);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 48, '', '{"seq":48,"at":9902,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 353724911);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 49, 'm6:command-239', '{"seq":49,"at":10600,"type":"sent","letter":{"id":"4wpcgybsdhqc","from":"P2","to":"A1","kind":"accept","n":2,"value":"07:00"}}
{"seq":50,"at":10600,"type":"sent","letter":{"id":"88svfraf356z","from":"P2","to":"A2","kind":"accept","n":2,"value":"07:00"}}
{"seq":51,"at":10600,"type":"sent","letter":{"id":"gjxcpzff7wph","from":"P2","to":"A3","kind":"accept","n":2,"value":"07:00"}}
{"seq":52,"at":10600,"type":"departed","letter":"4wpcgybsdhqc","copy":1,"due":12479,"fate":"arrive","until":null}
{"seq":53,"at":10600,"type":"departed","letter":"88svfraf356z","copy":1,"due":11892,"fate":"arrive","until":null}
{"seq":54,"at":10600,"type":"departed","letter":"gjxcpzff7wph","copy":1,"due":12147,"fate":"arrive","until":null}', 241506299);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 55, '', '{"seq":55,"at":11892,"type":"diverted","letter":"88svfraf356z","copy":1,"due":null,"fate":"arrive","until":null}', 1627114520);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 56, '', '{"seq":56,"at":12147,"type":"delivered","letter":"gjxcpzff7wph","copy":1}', 4012128976);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 57, '', '{"seq":57,"at":12479,"type":"delivered","letter":"4wpcgybsdhqc","copy":1}', 3076591167);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 58, '', '{"seq":58,"at":51947,"type":"diverted","letter":"64a26f4ayfg0","copy":1,"due":51947,"fate":"arrive","until":null}
{"seq":59,"at":51947,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":60,"at":51947,"type":"diverted","letter":"88svfraf356z","copy":1,"due":51947,"fate":"arrive","until":null}
{"seq":61,"at":51947,"type":"delivered","letter":"88svfraf356z","copy":1}', 901405096);
INSERT INTO three_armies.log VALUES ('session/1mS8HklZ9CpA', 62, 'm1:command-240', '{"seq":62,"at":56900,"type":"ended"}', 4122772467);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 17, '', '{"type":"over"}', 3569336217);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 23, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"1mS8HklZ9CpA","seq":22,"seat":"P1","decision":"move 3","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A2","n":1,"kind":"promise","accepted":null},{"from":"A1","n":1,"kind":"promise","accepted":null}]}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s5","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"1mS8HklZ9CpA","seq":49,"seat":"P2","decision":"move 3","command":{"type":"accept","to":["A1"],"n":2,"value":"07:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":2,"kind":"promise","accepted":null},{"from":"A2","n":2,"kind":"promise","accepted":null}]}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s4","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"1mS8HklZ9CpA","seq":18,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}},"practice":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"1mS8HklZ9CpA","seq":42,"seat":"A1","decision":"answer yhsxyxnkq6vb","command":{"type":"answer","re":"yhsxyxnkq6vb","entry":{"promised":2,"accepted":null},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}},"practice":true}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"1mS8HklZ9CpA","seq":14,"seat":"A2","decision":"answer hpzt2x6tgen5","command":{"type":"answer","re":"hpzt2x6tgen5","entry":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}},"practice":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"1mS8HklZ9CpA","seq":37,"seat":"A2","decision":"answer mk0zm0nm06t6","command":{"type":"answer","re":"mk0zm0nm06t6","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}},"practice":true},{"concept":"reporting","right":false,"helped":false,"source":{"kind":"move","session":"1mS8HklZ9CpA","seq":44,"seat":"A2","decision":"answer 70y4nqbzzy0k","command":{"type":"answer","re":"70y4nqbzzy0k","entry":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":null}},"rule":"G4","stopped":false,"held":{"armies":3,"notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"letters":[{"from":"P1","kind":"prepare","n":1},{"from":"P1","kind":"accept","n":1,"value":"06:00"}]},"letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}},"practice":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s5"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s4"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"play battles","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s3"],"activity":"play battles","done":false,"misses":{"s3":{"seconds":57,"offline":0}}}
{"type":"participated","scope":{"meeting":1},"who":["s6"],"activity":"play battles","done":false,"misses":{"s6":{"seconds":57,"offline":0}}}
{"type":"marked","session":"1mS8HklZ9CpA"}', 4222749246);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 18, 'm2:command-241', '{"type":"readied","member":"m2","on":true}', 1285825780);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 19, 'm3:command-242', '{"type":"readied","member":"m3","on":true}', 2610144241);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 20, 'm4:command-243', '{"type":"readied","member":"m4","on":true}', 2380813765);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 21, 'm5:command-244', '{"type":"readied","member":"m5","on":true}', 4068422472);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 22, 'm6:command-245', '{"type":"readied","member":"m6","on":true}', 4176895374);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 23, 'm7:command-246', '{"type":"readied","member":"m7","on":true}', 801233547);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 34, '', '{"type":"placed","student":"s1","place":{"room":"NBV38B","seat":"A1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"NBV38B","seat":"P2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"NBV38B","seat":"A3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"NBV38B","seat":"P1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"NBV38B","seat":"A2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"NBV38B","seat":"P3","role":"player"}}
{"type":"battle-set","room":"NBV38B","number":2,"after":"1mS8HklZ9CpA","step":"battles","earlier":1}', 66026147);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 24, 'm1:Hmvd7325i4iN-start', '{"type":"stood","member":"m2"}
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
{"type":"begun","session":"rQOP5XCbcH-8"}', 589985280);
INSERT INTO three_armies.log VALUES ('session/rQOP5XCbcH-8', 0, '', '{"format":"three-armies.record/1","id":"rQOP5XCbcH-8","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m7","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m6","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m4","bot":false}', 3009810755);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 41, '', '{"type":"played","room":"NBV38B","session":"rQOP5XCbcH-8","at":1767603928500,"scope":{"meeting":1}}', 2453345805);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 42, 'instructor:at-the-battles', '{"type":"activity-counted","meeting":1,"activity":"play battles","on":true}
{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603929700}
{"type":"discussion-opened","question":{"concept":null,"text":"A majority? (vote)","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}},"origin":null}', 4089384408);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 39, '', '{"type":"over"}', 3106319329);
INSERT INTO three_armies.log VALUES ('session/rQOP5XCbcH-8', 7, '', '{"seq":7,"at":1200,"type":"ended"}', 2625800420);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 40, '', '{"type":"withheld","on":true}
{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 963689300);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 45, '', '{"type":"marked","session":"rQOP5XCbcH-8"}', 1101127844);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 46, 's1:command-248', '{"type":"discussion-voted","student":"s1","option":"b"}', 1900150499);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 47, 'instructor:command-249', '{"type":"activity-counted","meeting":1,"activity":"vote 1","on":true}', 3537662852);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 48, 'instructor:command-250', '{"type":"activity-counted","meeting":1,"activity":"vote 1","on":true}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2","s3","s4","s5","s6"],"done":false,"misses":{"s2":{"seconds":1,"offline":1},"s3":{"seconds":1,"offline":1},"s4":{"seconds":1,"offline":1},"s5":{"seconds":1,"offline":1},"s6":{"seconds":1,"offline":1}}}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1"],"done":true}
{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603930700}
{"type":"discussion-opened","question":{"concept":null,"text":"A majority? (again)","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}},"origin":null}', 643033556);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 53, 'instructor:command-251', '{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603930900}', 4015335226);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 42, '', '{"type":"withheld","on":false}', 1263591111);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 54, 's1:command-252', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"c7bcafb373bd86e22419"}', 2254774308);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 55, 's1:command-253', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"promise-is-final","source":{"kind":"question","topic":"promising","seed":"c7bcafb373bd86e22419","option":"prepare-8"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":9,"concepts":["promising"],"questions":[{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}}]}', 56886674);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 58, 's1:command-254', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"57c99544565b6583fc8c"}', 2676119348);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 59, 's1:command-255', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"promise-is-final","source":{"kind":"question","topic":"promising","seed":"57c99544565b6583fc8c","option":"prepare-11"},"ticket":true}]}', 4087239144);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 60, 'instructor:command-256', '{"type":"stepped","step":5,"slide":0,"campaign":true,"roads":"GCCHPSGXGCVPVVXNVZPV","at":1767603931700}', 4102700917);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 61, '', '{"type":"excused","meeting":1,"who":"s2","activity":"vote 1","on":true}', 1202569503);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 0, '', '{"type":"opened","code":"2VE8XW","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}
{"type":"joined","member":"m1","token":"aEk-GzoKatpDsQ7CPSlPo515pKFY5RSJ6lGKk2P4I5A"}', 3915663713);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 2, 'm1:command-257', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 1708276997);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 3, '', '{"type":"joined","member":"m2","token":"PD9NZmgfXCPwNbKbkTj9oWVSGmQvWc9fnVPebgGToog"}', 4014247450);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 4, '', '{"type":"joined","member":"m3","token":"eOCpv1xWt3Og2MhpD8H5A-2rgxOxuKVf2ildPtAALfM"}', 3934234146);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 5, '', '{"type":"joined","member":"m4","token":"fQaVQ8hLa8ntZQxaZ3UOrKhvVzk8r4FgFqCxUlvE8SU"}', 4093945197);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 6, '', '{"type":"joined","member":"m5","token":"EqOtWjUnkOG1L7F18ZlkbnPXIsqxQiZwle8FHJtmA1A"}', 1368359222);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 7, 'm2:command-258', '{"type":"sat","member":"m2","seat":"P1"}', 3700811774);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 8, 'm3:command-260', '{"type":"sat","member":"m3","seat":"A1"}', 3267569404);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 9, 'm4:command-261', '{"type":"sat","member":"m4","seat":"A2"}', 3866074423);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 10, 'm5:command-262', '{"type":"commanded","member":"m5"}', 2040905673);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 11, 'm1:command-263', '{"type":"manned","seat":"P2","bot":true}', 3544312245);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 12, 'm1:command-264', '{"type":"begun","session":"ffhIKJ52E_7b"}', 2210858166);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 0, '', '{"format":"three-armies.record/1","id":"ffhIKJ52E_7b","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 41614500);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 5, 'm2:command-265', '{"seq":5,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":8,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}', 319977763);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 9, '', '{"seq":9,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 490831362);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 11, 'm3:command-266', '{"seq":11,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 3751299702);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 13, 'm4:command-267', '{"seq":13,"at":1300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1800,"fate":"arrive","until":null}', 4037568819);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 17, 'm2:command-268', '{"seq":17,"at":1900,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1900,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1900,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2400,"fate":"arrive","until":null}
{"seq":20,"at":1900,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 483951391);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 21, '', '{"seq":21,"at":2400,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 1176500184);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 23, 'm3:command-269', '{"seq":23,"at":2500,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2500,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3000,"fate":"arrive","until":null}', 1669659690);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 25, '', '{"seq":25,"at":3000,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 1899309872);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 26, 'm4:command-270', '{"seq":26,"at":3100,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3100,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3600,"fate":"arrive","until":null}', 1286888170);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 28, '', '{"seq":28,"at":3600,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3858443161);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 29, 'm2:command-271', '{"seq":29,"at":3700,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 3411489397);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 30, 'm2:command-272', '{"seq":30,"at":3800,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3800,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4300,"fate":"arrive","until":null}', 686279702);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 32, 'm5:command-273', '{"seq":32,"at":3900,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":5300,"fate":"arrive","until":null}', 778543546);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 33, 'm5:command-274', '{"seq":33,"at":4000,"type":"departed","letter":"e2rbpwwq12cw","copy":2,"due":5800,"fate":"arrive","until":null}', 2506737499);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 34, 'm5:command-275', '{"seq":34,"at":4100,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":null,"fate":"arrive","until":null}', 1406399392);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 35, 'm5:command-276', '{"seq":35,"at":4200,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}', 1169047488);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 37, 'm5:command-277', '{"seq":37,"at":4300,"type":"captured","letter":"e2rbpwwq12cw","copy":2}', 3649174401);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 38, 'm4:command-278', '{"seq":38,"at":4400,"type":"wrote","by":"A2","notebook":{"promised":1,"accepted":null}}', 154401875);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 39, 'm2:command-279', '{"seq":39,"at":4500,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 3664298752);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 40, 'm1:command-280', '{"seq":40,"at":4600,"type":"paused"}', 249135757);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 41, 'm1:command-282', '{"seq":41,"at":4600,"type":"resumed"}', 1322045381);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 42, 'm1:command-283', '{"seq":42,"at":4700,"type":"dawn","ends":5700}', 3877241880);
INSERT INTO three_armies.log VALUES ('session/ffhIKJ52E_7b', 43, '', '{"seq":43,"at":5700,"type":"ended"}', 590893528);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 13, '', '{"type":"over"}', 929217089);
INSERT INTO three_armies.log VALUES ('room/2VE8XW', 14, 'm1:command-284', '{"type":"released"}', 1597071300);
INSERT INTO three_armies.log VALUES ('room/HM9CH2', 0, '', '{"type":"opened","code":"HM9CH2","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":60000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"v9024qCnVyj4ZYybeVPV8sYJJbYTRAohMLg5U4ZqJ-A"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"Paof6CPR4YE2"}', 2008833035);
INSERT INTO three_armies.log VALUES ('session/Paof6CPR4YE2', 0, '', '{"format":"three-armies.record/1","id":"Paof6CPR4YE2","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","parent":{"session":"ffhIKJ52E_7b","seq":7}}
{"seq":1,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":4,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":5,"at":600,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":600,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":600,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":600,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":600,"type":"paused"}', 128255912);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 0, '', '{"type":"opened","code":"DRHZYN","settings":{"armies":2,"acceptRule":"seed","tent":"separate","wishes":["06:00","07:00"],"level":"guided","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"ZE_Z7lYx6Tj2T3EZhmr6CUtinljWj8CxAGuKi72_HI0"}', 1903652682);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 2, '', '{"type":"joined","member":"m2","token":"lqk-5-bMCZRdvP655v8Xljdt3MtGNZL3QICZmFzk7UM"}', 832919256);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 3, '', '{"type":"joined","member":"m3","token":"0-IZUxIl28uDF1tihuIcSPmd76Y2zE1wsco2VwkFYq8"}', 2710475491);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 4, 'm3:command-285', '{"type":"sat","member":"m3","seat":"P1"}', 2631068590);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 5, 'm3:command-286', '{"type":"stood","member":"m3"}', 4247052713);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 6, 'm3:command-287', '{"type":"left","member":"m3"}', 3394735335);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 7, 'm1:command-288', '{"type":"sat","member":"m1","seat":"P1"}', 1597495005);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 8, 'm2:command-289', '{"type":"sat","member":"m2","seat":"A1"}', 2335858294);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 9, 'm1:command-290', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 278179792);
INSERT INTO three_armies.log VALUES ('room/DRHZYN', 11, 'm1:command-291', '{"type":"begun","session":"1_NdtIbSqXVB"}', 2059876279);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 10, 'm2:command-308', '{"seq":10,"at":1100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}
{"seq":11,"at":1100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":1600,"fate":"arrive","until":null}', 3704544832);
INSERT INTO three_armies.log VALUES ('session/1_NdtIbSqXVB', 0, '', '{"format":"three-armies.record/1","id":"1_NdtIbSqXVB","armies":2,"acceptRule":"seed","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"guided","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2550629138);
INSERT INTO three_armies.log VALUES ('session/1_NdtIbSqXVB', 5, 'm1:command-292', '{"seq":5,"at":200,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":200,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":700,"fate":"arrive","until":null}', 148242770);
INSERT INTO three_armies.log VALUES ('session/1_NdtIbSqXVB', 7, '', '{"seq":7,"at":700,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3993943298);
INSERT INTO three_armies.log VALUES ('session/1_NdtIbSqXVB', 8, 'm1:command-294', '{"seq":8,"at":900,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":900,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1400,"fate":"arrive","until":null}', 3276406942);
INSERT INTO three_armies.log VALUES ('session/1_NdtIbSqXVB', 10, 'm1:command-295', '{"seq":10,"at":1000,"type":"paused"}', 1876518800);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 0, '', '{"type":"opened","code":"QA7GBF","link":"qF4p9GBNI0emJlUieAoZi7J7W1XPBlJAp3YOxLNCUsY","passphrase":"humXLXggenUQDABEvzVn6g.8GsKgssudKRWjeAmVFdU2dJ5Jlj8ht040-w00qjhR-Q","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 2484131786);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 2, '', '{"type":"link-added","link":"StkB7NEqZHLw9hoEIdhBHHKixvxrzvqWPTx9cnlpslo"}', 3079311942);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 3, '', '{"type":"relinked","link":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 864130146);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 4, 'instructor:command-296', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 3307351479);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 5, 'instructor:command-297', '{"type":"kept","days":90}', 691673043);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 6, '', '{"type":"arrived","student":"s1","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}', 435127939);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 7, '', '{"type":"arrived","student":"s2","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}', 4037305598);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 8, '', '{"type":"arrived","student":"s3","token":"TDAS3O2H1P_AvoKm1J-JdwIdnf468s4upSykf0mDMns"}', 1854786854);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 9, 'instructor:command-298', '{"type":"deleted","who":["s3"]}', 1592006334);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 10, 'instructor:command-299', '{"type":"roomed","room":"3NNZVY"}
{"type":"placed","student":"s1","place":{"room":"3NNZVY","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"3NNZVY","seat":"P2","role":"player"}}', 2985989816);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 0, '', '{"type":"opened","code":"3NNZVY","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"QA7GBF"}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1336118811);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 13, '', '{"type":"enrolled","room":"3NNZVY","members":{"m2":"s1","m3":"s2"}}', 2991297401);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 2, '', '{"type":"joined","member":"m2","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}
{"type":"joined","member":"m3","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 2250256225);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 14, 'instructor:command-300', '{"type":"placed","student":"s2","place":null}', 3065424463);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 6, '', '{"type":"left","member":"m3"}', 1212467353);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 15, 'instructor:command-301', '{"type":"placed","student":"s1","place":{"room":"3NNZVY","seat":"A1","role":"player"}}', 4074119910);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 7, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"A1"}', 314400371);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 16, 'instructor:command-302', '{"type":"placed","student":"s2","place":{"room":"3NNZVY","seat":"P1","role":"player"}}', 2548722336);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 17, '', '{"type":"enrolled","room":"3NNZVY","members":{"m4":"s2"}}', 2741927869);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 9, '', '{"type":"joined","member":"m4","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m4","seat":"P1"}', 3151571510);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 18, 'instructor:command-303', '{"type":"placed","student":"s1","place":{"room":"3NNZVY","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"3NNZVY","seat":"A1","role":"player"}}', 3810756175);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 11, '', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m4"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}', 842215305);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 15, 'm1:command-304', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 4090618018);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 17, 'm1:command-305', '{"type":"begun","session":"UBp5U7lqr5LP"}', 2492129025);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 0, '', '{"format":"three-armies.record/1","id":"UBp5U7lqr5LP","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2273017207);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 20, '', '{"type":"played","room":"3NNZVY","session":"UBp5U7lqr5LP","at":1767603946500,"scope":{"meeting":1}}', 1925872033);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 5, 'm2:command-306', '{"seq":5,"at":400,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":400,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":900,"fate":"arrive","until":null}', 261771634);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 7, '', '{"seq":7,"at":900,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3982255406);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 8, 'm4:command-307', '{"seq":8,"at":1000,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1000,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1500,"fate":"arrive","until":null}', 2932825431);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 14, 'm4:command-309', '{"seq":14,"at":1700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}}
{"seq":15,"at":1700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":2200,"fate":"arrive","until":null}', 4257786590);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 21, 'instructor:command-310', '{"type":"frozen","ask":1,"rooms":["3NNZVY"],"truths":{"3NNZVY":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":null,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"3NNZVY":{"session":"UBp5U7lqr5LP","seq":15}}}', 4236654959);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 18, '', '{"type":"frozen","still":false}', 3499856405);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 16, '', '{"seq":16,"at":1900,"type":"paused"}', 2197470452);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 22, 's2:command-311', '{"type":"guessed","ask":1,"student":"s2","guess":{"chosen":false,"value":null,"open":true,"known":[]},"grades":{"chosen":"right","value":null,"open":"lucky","known":null}}', 546481694);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 23, 's1:command-312', '{"type":"guessed","ask":1,"student":"s1","guess":{"chosen":true,"value":"06:00","open":false,"known":["P1"]},"grades":{"chosen":"wrong","value":"wrong","open":"wrong","known":"wrong"}}', 25469397);
INSERT INTO three_armies.log VALUES ('session/UBp5U7lqr5LP', 17, 'm1:command-313', '{"seq":17,"at":1900,"type":"ended"}', 2450857316);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 19, '', '{"type":"over"}', 3459337831);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 24, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"progress","right":true,"helped":false,"source":{"kind":"move","session":"UBp5U7lqr5LP","seq":10,"seat":"P1","decision":"move 1","command":{"type":"prepare","to":["A1"],"n":3},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"UBp5U7lqr5LP","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"UBp5U7lqr5LP","seq":14,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game UBp5U7lqr5LP","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game UBp5U7lqr5LP","done":true}
{"type":"marked","session":"UBp5U7lqr5LP"}', 1262351334);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 29, 'instructor:command-314', '{"type":"shown","ask":1}', 864345232);
INSERT INTO three_armies.log VALUES ('room/3NNZVY', 20, '', '{"type":"thawed"}', 2698024572);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 30, 'instructor:command-315', '{"type":"thawed","ask":1}', 1369476464);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 31, 'instructor:command-316', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 2865669414);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 32, 'instructor:command-317', '{"type":"assigned","assignment":1,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}},"own":true,"title":"Week 3","until":null,"required":true}', 1575257903);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 33, 'instructor:command-318', '{"type":"assignment-set","assignment":1,"open":true,"until":1769904000000}', 652731008);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 34, '', '{"type":"attempted","assignment":1,"person":"p1","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI","room":"2BN2GZ","role":"A1","at":1767603950100}', 985971891);
INSERT INTO three_armies.log VALUES ('room/2BN2GZ', 0, '', '{"type":"opened","code":"2BN2GZ","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"QA7GBF","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 4167328725);
INSERT INTO three_armies.log VALUES ('room/2BN2GZ', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"Ndp3FiGxWZP1"}', 2190914999);
INSERT INTO three_armies.log VALUES ('session/Ndp3FiGxWZP1', 0, '', '{"format":"three-armies.record/1","id":"Ndp3FiGxWZP1","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3347422920);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 36, '', '{"type":"played","room":"2BN2GZ","session":"Ndp3FiGxWZP1","at":1767603950100,"lesson":"first-promise","scope":{"assignment":1}}', 621600589);
INSERT INTO three_armies.log VALUES ('session/Ndp3FiGxWZP1', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 1346252068);
INSERT INTO three_armies.log VALUES ('session/Ndp3FiGxWZP1', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2968148551);
INSERT INTO three_armies.log VALUES ('room/2BN2GZ', 8, 'm2:command-319', '{"type":"replied","question":0,"answer":false,"seq":7}', 3276415111);
INSERT INTO three_armies.log VALUES ('session/Ndp3FiGxWZP1', 8, 'm2:command-320', '{"seq":8,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 2491599442);
INSERT INTO three_armies.log VALUES ('session/Ndp3FiGxWZP1', 10, 'm2:command-321', '{"seq":10,"at":2400,"type":"dawn","ends":2900}', 3935647163);
INSERT INTO three_armies.log VALUES ('session/Ndp3FiGxWZP1', 11, '', '{"seq":11,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 4038390247);
INSERT INTO three_armies.log VALUES ('session/Ndp3FiGxWZP1', 12, '', '{"seq":12,"at":2900,"type":"ended"}', 1174741319);
INSERT INTO three_armies.log VALUES ('room/2BN2GZ', 9, '', '{"type":"over"}', 2190221711);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 37, '', '{"type":"scored","room":"2BN2GZ","result":{"lasted":2900,"outcome":"undecided","goals":[true,true],"broken":[],"answers":["right"],"acted":true,"ended":1767603953000}}', 4169152590);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 38, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"Ndp3FiGxWZP1","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"Ndp3FiGxWZP1 0","option":"false"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"Ndp3FiGxWZP1"}', 1823615756);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 42, '', '{"type":"attempted","assignment":1,"person":"p2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ","room":"MGJ8CY","role":"A1","at":1767603953100}', 1153135702);
INSERT INTO three_armies.log VALUES ('room/MGJ8CY', 0, '', '{"type":"opened","code":"MGJ8CY","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"QA7GBF","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 4135900846);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 43, '', '{"type":"enrolled","room":"MGJ8CY","members":{"m2":"p2"}}', 213228379);
INSERT INTO three_armies.log VALUES ('room/MGJ8CY', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"gidYlDCnKVdK"}', 390992857);
INSERT INTO three_armies.log VALUES ('session/gidYlDCnKVdK', 0, '', '{"format":"three-armies.record/1","id":"gidYlDCnKVdK","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 368887015);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 44, '', '{"type":"played","room":"MGJ8CY","session":"gidYlDCnKVdK","at":1767603953100,"lesson":"first-promise","scope":{"assignment":1}}', 1353129761);
INSERT INTO three_armies.log VALUES ('session/gidYlDCnKVdK', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 3332241536);
INSERT INTO three_armies.log VALUES ('session/gidYlDCnKVdK', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3546238936);
INSERT INTO three_armies.log VALUES ('session/gidYlDCnKVdK', 8, 'm2:command-322', '{"seq":8,"at":2200,"type":"dawn","ends":2700}', 2780253872);
INSERT INTO three_armies.log VALUES ('session/gidYlDCnKVdK', 9, '', '{"seq":9,"at":2700,"type":"ended"}', 1187471545);
INSERT INTO three_armies.log VALUES ('room/MGJ8CY', 8, '', '{"type":"over"}', 514717216);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 4, '', '{"type":"joined","member":"m3","token":"EhuHiRmHRFVeFoJ2VfjY6jPG7cpVWvPAIhmzYtA7NaY"}', 1119995013);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 46, '', '{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}
{"type":"marked","session":"gidYlDCnKVdK"}', 506631206);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 49, '', '{"type":"attempted","assignment":1,"person":"p3","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU","room":"8654ZF","role":"A1","at":1767603955900}', 2863448607);
INSERT INTO three_armies.log VALUES ('room/8654ZF', 0, '', '{"type":"opened","code":"8654ZF","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"QA7GBF","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1873034740);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 50, '', '{"type":"enrolled","room":"8654ZF","members":{"m2":"p3"}}', 77169773);
INSERT INTO three_armies.log VALUES ('room/8654ZF', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"HkLbX59ZPgSq"}', 1887941194);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 51, '', '{"type":"played","room":"8654ZF","session":"HkLbX59ZPgSq","at":1767603955900,"lesson":"first-promise","scope":{"assignment":1}}', 1234116976);
INSERT INTO three_armies.log VALUES ('room/8654ZF', 8, '', '{"type":"over"}', 3454107175);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 52, '', '{"type":"scored","room":"8654ZF","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603958600}}', 4071215527);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 53, '', '{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework end","done":false}
{"type":"marked","session":"HkLbX59ZPgSq"}', 3692679638);
INSERT INTO three_armies.log VALUES ('room/8654ZF', 9, '', '{"type":"cleared"}', 3728980630);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 56, '', '{"type":"erased","session":"HkLbX59ZPgSq"}', 3271764763);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 0, '', '{"type":"opened","code":"KJKRXF","link":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1969961017);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 2, '', '{"type":"arrived","student":"s1","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 2663811538);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 3, 'instructor:command-324', '{"type":"roomed","room":"MVMR4J"}
{"type":"placed","student":"s1","place":{"room":"MVMR4J","seat":"P1","role":"player"}}', 1714129155);
INSERT INTO three_armies.log VALUES ('room/MVMR4J', 0, '', '{"type":"opened","code":"MVMR4J","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"KJKRXF"}
{"type":"joined","member":"m1","token":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA"}', 3356259849);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 5, '', '{"type":"enrolled","room":"MVMR4J","members":{"m2":"s1"}}', 1695757460);
INSERT INTO three_armies.log VALUES ('room/MVMR4J', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}
{"type":"sat","member":"m2","seat":"P1"}', 3080207841);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 6, 'instructor:command-325', '{"type":"round","round":2}
{"type":"placed","student":"s1","place":{"room":"MVMR4J","seat":"P2","role":"player"}}', 3160800273);
INSERT INTO three_armies.log VALUES ('room/MVMR4J', 4, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"P2"}', 3550490178);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 8, 'instructor:command-326', '{"type":"unroomed","room":"MVMR4J"}', 3430698556);
INSERT INTO three_armies.log VALUES ('room/MVMR4J', 6, '', '{"type":"left","member":"m2"}
{"type":"rekeyed","member":"m1","token":""}', 3834628933);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 5, '', '{"type":"joined","member":"m4","token":"WBTdpRBYpv_uuTmCyU8G8rCQcGgD21xPLsuWpOB4RtE"}', 119500942);
INSERT INTO three_armies.log VALUES ('session/se1wcLPfm3BF', 8, '', '{"seq":8,"at":1100,"type":"ended"}', 2309500784);
INSERT INTO three_armies.log VALUES ('room/7ZS4C4', 10, '', '{"type":"over"}', 965962293);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 9, '', '{"type":"shown","ask":1}', 2314065448);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 10, '', '{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game se1wcLPfm3BF","done":false,"misses":{"s1":{"seconds":2,"offline":2}}}
{"type":"marked","session":"se1wcLPfm3BF"}', 1814568919);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 6, 'm2:command-347', '{"type":"sat","member":"m2","seat":"A1"}', 1919893855);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 7, 'm3:command-348', '{"type":"sat","member":"m3","seat":"A2","program":true}', 3759746165);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 8, 'm4:command-349', '{"type":"commanded","member":"m4"}', 1816029608);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 9, 'm1:command-350', '{"type":"begun","session":"be8GUhlzxlW6"}', 2762373923);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"be8GUhlzxlW6","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false,"program":true}', 4087337508);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 4, 'm1:command-351', '{"seq":4,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare"}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":7,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 3627446576);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 8, '', '{"seq":8,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":9,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3225418282);
INSERT INTO three_armies.log VALUES ('room/FTSAHC', 3, 'm1:command-366', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 2736824439);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 9, 'instructor:command-327', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 1565877303);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 10, 'instructor:command-328', '{"type":"lesson-dropped","lesson":"first-promise"}', 2182095025);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 11, 'instructor:command-329', '{"type":"assigned","assignment":1,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"guided","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-officer","title":{"en":"One officer","zh":"一个参谋"},"minutes":4,"idea":{"en":"An officer proposes a time in two phases, and each phase needs only a majority of the generals.","zh":"提议进攻时间要分两个阶段，每个阶段只要多数将军答应就够了。"},"before":[{"en":"Officer 1 wants to attack at 06:00, but the generals must accept it.","zh":"参谋1想在 06:00 进攻。要将军们批准才行。"},{"en":"First comes “prepare”: the officer sends a number and asks for promises.","zh":"参谋先送出编号，请将军们承诺。这叫询问（prepare）。"},{"en":"Then comes “accept”: with two promises, the officer sends the time.","zh":"拿到两个承诺，参谋再送出时间。这叫提议（commit）。"}],"after":[{"en":"The prepare letter did two jobs. It asked the generals what they had already accepted (nothing yet), and it got them to promise to refuse lower numbers. Only then did the accept letter ask them to accept a time.","zh":"询问做了两件事：问清将军以前接受过什么（这次什么也没有）；让将军从此拒绝更小的编号。提议才让将军接受进攻时间。"},{"en":"In each phase, two of the three generals were enough. It doesn’t matter if the third is slow or their messenger is captured.","zh":"每个阶段，三个将军里有两个就够了。第三个慢一点，或者信被截获，都不要紧。"}],"seats":["P1","A2"],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"P1":{"en":"Phase 1: tap a number to ask for promises.","zh":"第一阶段：点一个编号，请将军们承诺。"}}},{"do":"accept","by":"P1","reach":["A2","A3"],"say":{"P1":{"en":"Phase 2: the two promises report no earlier time, so you may tap your own to propose it.","zh":"第二阶段：这两个承诺都没有报告以前的时间，所以你可以点自己的时间来提议。"}}},{"do":"claim","by":"P1","say":{"P1":{"en":"A time is chosen once a majority accept it under one number. Count the acceptances, then tap “is chosen”.","zh":"多数将军在同一个编号下接受了某个时间，它就选定了。数一数有几位接受了，再点“已选定”。"}}},{"do":"announce","by":"P1","say":{"P1":{"en":"Only you have the proof, so the other armies depend on your announcement. Your own army needs your order to attack.","zh":"证据只在你手里，别的军队全靠你的通告。你自己的军队，还等着你下令进攻。"}}},{"do":"ask","topic":"majorities"}]},"decisions":[{"by":"P1","act":"claim"},{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"O1","text":{"en":"Send accept letters only after a majority of the generals have promised that same number.","zh":"多数将军承诺了这个编号之后，才能提议。"}},{"cites":"G2","text":{"en":"A general writes the number down before promising it. Anything that isn’t written down is forgotten.","zh":"将军先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"chosen","text":{"en":"A time is chosen the moment a majority of the generals have accepted it under the same number, even if nobody knows it yet.","zh":"多数将军接受了同一个编号和进攻时间，那一刻它就选定了，哪怕还没有人知道。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"required":true}', 4007921186);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 12, 'instructor:command-330', '{"type":"assignment-dropped","assignment":1}', 4014052846);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 13, 'instructor:command-331', '{"type":"locked","on":true}', 355761764);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 14, 'instructor:command-332', '{"type":"planned","steps":[{"kind":"arrive","minutes":5},{"kind":"end","minutes":5}]}', 2842771261);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 15, 'instructor:command-333', '{"type":"stepped","step":1,"at":1767603960400}', 1425937977);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 16, 'instructor:command-334', '{"type":"wall-held","scene":"code"}', 2273446863);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 17, '', '{"type":"rekeyed","student":"s1","token":"tthrrjkOs10AYsTFZFnv7c2kTAmpeiT49xxgj54G6Cc"}', 4093214374);
INSERT INTO three_armies.log VALUES ('class/KJKRXF', 18, 's1:command-335', '{"type":"withdrew","student":"s1","asks":true}', 2172294940);
INSERT INTO three_armies.log VALUES ('room/RM3PF9', 0, '', '{"type":"opened","code":"RM3PF9","settings":{"armies":2,"acceptRule":"textbook","tent":"shared","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"O11O-DmItaUWCSXgL9EN62Qri9pM0BRXPEoPk_tTmt8"}', 939955903);
INSERT INTO three_armies.log VALUES ('room/RM3PF9', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 154496245);
INSERT INTO three_armies.log VALUES ('room/RM3PF9', 3, 'm1:command-336', '{"type":"paced","speed":2}', 16067434);
INSERT INTO three_armies.log VALUES ('room/RM3PF9', 4, 'm1:command-337', '{"type":"left","member":"m2","removed":true}', 3842355855);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 57, 'instructor:command-338', '{"type":"collecting","on":true}', 245318355);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 58, 's1:command-340', '{"type":"handed-in","key":"0a543b3bf66b137d10609a25","student":"s1","sheet":{"lessons":{"crossing":{"times":2,"best":1,"goals":2}},"mistakes":{"G1":1}}}', 277828390);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 59, '', '{"type":"visited"}', 545368878);
INSERT INTO three_armies.log VALUES ('class/QA7GBF', 60, '', '{"type":"listed","only":true}', 809997883);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 0, '', '{"type":"opened","code":"RTGTQR","link":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 742823981);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 2, '', '{"type":"arrived","student":"s1","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}', 894413339);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 3, 'instructor:command-341', '{"type":"roomed","room":"7ZS4C4"}
{"type":"placed","student":"s1","place":{"room":"7ZS4C4","seat":"P1","role":"player"}}', 2491994760);
INSERT INTO three_armies.log VALUES ('room/7ZS4C4', 0, '', '{"type":"opened","code":"7ZS4C4","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"RTGTQR"}
{"type":"joined","member":"m1","token":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o"}', 104274434);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 5, '', '{"type":"enrolled","room":"7ZS4C4","members":{"m2":"s1"}}', 3590314142);
INSERT INTO three_armies.log VALUES ('room/7ZS4C4', 2, '', '{"type":"joined","member":"m2","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}
{"type":"sat","member":"m2","seat":"P1"}', 2615061358);
INSERT INTO three_armies.log VALUES ('room/7ZS4C4', 4, 'm1:command-342', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 4222557199);
INSERT INTO three_armies.log VALUES ('room/7ZS4C4', 7, 'm1:command-343', '{"type":"begun","session":"se1wcLPfm3BF"}', 3143304603);
INSERT INTO three_armies.log VALUES ('session/se1wcLPfm3BF', 0, '', '{"format":"three-armies.record/1","id":"se1wcLPfm3BF","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3945363233);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 6, '', '{"type":"played","room":"7ZS4C4","session":"se1wcLPfm3BF","at":1767603963600,"scope":{"meeting":1}}', 778885263);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 7, 'instructor:command-344', '{"type":"frozen","ask":1,"rooms":["7ZS4C4"],"truths":{"7ZS4C4":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":true,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"7ZS4C4":{"session":"se1wcLPfm3BF","seq":4}}}', 1848409956);
INSERT INTO three_armies.log VALUES ('room/7ZS4C4', 8, '', '{"type":"frozen","still":false}', 4220766421);
INSERT INTO three_armies.log VALUES ('session/se1wcLPfm3BF', 5, '', '{"seq":5,"at":100,"type":"paused"}', 2415097371);
INSERT INTO three_armies.log VALUES ('class/RTGTQR', 8, 'instructor:command-345', '{"type":"closed","ask":1}', 2239978048);
INSERT INTO three_armies.log VALUES ('room/7ZS4C4', 9, '', '{"type":"thawed"}', 2336679504);
INSERT INTO three_armies.log VALUES ('session/se1wcLPfm3BF', 6, '', '{"seq":6,"at":100,"type":"resumed"}
{"seq":7,"at":100,"type":"dawn","ends":1100}', 2995019385);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 0, '', '{"type":"opened","code":"K7SF8M","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"LL8Dnkpl2-iUoRGQOdxORzRm_4RLQrjQgV4ADk6Oy-8"}', 198580481);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 2, 'm1:command-346', '{"type":"sat","member":"m1","seat":"P1"}', 1254829176);
INSERT INTO three_armies.log VALUES ('room/K7SF8M', 3, '', '{"type":"joined","member":"m2","token":"fpvWcZIDPHDeUjj-dWWHxr_Ap-SuY-33LWsyCFOU0r8"}', 3299435833);
INSERT INTO three_armies.log VALUES ('room/FTSAHC', 6, 'm1:command-367', '{"type":"begun","session":"_g0Pc8sUUk5E"}', 3587911983);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 10, 'm2:command-352', '{"seq":10,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"prepared"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":11,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 2814830218);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 12, 'm3:command-353', '{"seq":12,"at":1200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"state":"prepared"},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","kind":"yes","re":"hpzt2x6tgen5"}}
{"seq":13,"at":1200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1700,"fate":"arrive","until":null}', 1927866419);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 14, 'm4:command-354', '{"seq":14,"at":1300,"type":"crashed","seat":"A1","due":31300}', 4278125438);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 15, 'm4:command-356', '{"seq":15,"at":1500,"type":"recovered","seat":"A1"}', 4088795832);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 16, '', '{"seq":16,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 4049934901);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1539967190);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 18, 'm1:command-357', '{"seq":18,"at":2100,"type":"wrote","by":"P1","notebook":{"state":"committed"}}', 970677334);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 19, 'm1:command-358', '{"seq":19,"at":2200,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"commit"}}
{"seq":20,"at":2200,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"commit"}}
{"seq":21,"at":2200,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2700,"fate":"arrive","until":null}
{"seq":22,"at":2200,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2700,"fate":"arrive","until":null}', 2852523642);
INSERT INTO three_armies.log VALUES ('session/be8GUhlzxlW6', 23, 'm1:command-359', '{"seq":23,"at":2300,"type":"paused"}', 2645674561);
INSERT INTO three_armies.log VALUES ('room/W838YY', 0, '', '{"type":"opened","code":"W838YY","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[600,1200],"dawn":30000,"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"lesson":{"id":"one-general"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]}}}
{"type":"joined","member":"m1","token":"x20TSVYdLZF2Nke3e_IzJgrUnfqWauq-a5odrBz2xw0"}', 2616151244);
INSERT INTO three_armies.log VALUES ('room/W838YY', 2, 'm1:command-360', '{"type":"sat","member":"m1","seat":"A2"}', 2062775819);
INSERT INTO three_armies.log VALUES ('room/W838YY', 3, 'm1:command-361', '{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}', 1852180318);
INSERT INTO three_armies.log VALUES ('room/W838YY', 8, 'm1:command-362', '{"type":"begun","session":"DF0iygZFEbkd"}', 404942979);
INSERT INTO three_armies.log VALUES ('session/DF0iygZFEbkd', 0, '', '{"format":"three-armies.record/1","id":"DF0iygZFEbkd","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[600,1200],"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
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
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 698846000);
INSERT INTO three_armies.log VALUES ('session/DF0iygZFEbkd', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 158410851);
INSERT INTO three_armies.log VALUES ('session/DF0iygZFEbkd', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 3301033552);
INSERT INTO three_armies.log VALUES ('session/DF0iygZFEbkd', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2385197951);
INSERT INTO three_armies.log VALUES ('session/DF0iygZFEbkd', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3001693322);
INSERT INTO three_armies.log VALUES ('session/DF0iygZFEbkd', 20, 'm1:command-363', '{"seq":20,"at":3200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":3200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":4038,"fate":"arrive","until":null}', 1090049502);
INSERT INTO three_armies.log VALUES ('session/DF0iygZFEbkd', 22, 'm1:command-364', '{"seq":22,"at":3300,"type":"paused"}', 4172671964);
INSERT INTO three_armies.log VALUES ('room/FTSAHC', 0, '', '{"type":"opened","code":"FTSAHC","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"night":300000,"mission":1,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"7pV4ZIhScq4Xev52NiuGaHeAnIbKGFyXiRIRvg_eWBY"}', 2085417061);
INSERT INTO three_armies.log VALUES ('room/FTSAHC', 2, 'm1:command-365', '{"type":"sat","member":"m1","seat":"P1"}', 4044977559);
INSERT INTO three_armies.log VALUES ('session/64XZUXV8_PnD', 11, '', '{"seq":11,"at":1700,"type":"ended"}', 394089614);
INSERT INTO three_armies.log VALUES ('session/_g0Pc8sUUk5E', 0, '', '{"format":"three-armies.record/1","id":"_g0Pc8sUUk5E","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"mission":1,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":1000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3342208999);
INSERT INTO three_armies.log VALUES ('session/_g0Pc8sUUk5E', 5, 'm1:command-368', '{"seq":5,"at":200,"type":"dawn","ends":700}', 1111606618);
INSERT INTO three_armies.log VALUES ('session/_g0Pc8sUUk5E', 6, '', '{"seq":6,"at":700,"type":"ended"}', 1504312751);
INSERT INTO three_armies.log VALUES ('room/FTSAHC', 7, '', '{"type":"over"}', 3767252748);
INSERT INTO three_armies.log VALUES ('room/FTSAHC', 8, 'm1:command-369', '{"type":"lingered"}', 3285819639);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 0, '', '{"type":"opened","code":"CTTZ3C","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]}
{"type":"tickets-graded","from":1}', 80204988);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 3, '', '{"type":"passphrase-set","passphrase":"QHlzDotEJaRX9AO4-CMwsg.pdm0Lmt409lQgfK4ucBTvo48d3wJAx3iUJo4dwM482U"}', 595678502);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 4, '', '{"type":"visited"}', 2183892150);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 5, '', '{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}', 3951395142);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 6, '', '{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 2030293718);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 7, '', '{"type":"visited"}', 4181003861);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 8, 'instructor:command-370', '{"type":"stepped","step":1,"at":1767603973600}', 1886186292);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 9, 'instructor:command-371', '{"type":"slide-shown","slide":2}', 1290617652);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 10, 'instructor:command-372', '{"type":"stepped","step":2,"at":1767603973800}', 2004009162);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 11, 's1:command-373', '{"type":"warmed-up","student":"s1","moves":["s10","d11","d12","s20","d21","d22"]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up","done":true}', 1669238651);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 13, 'instructor:command-374', '{"type":"solution-shown","student":"s1"}', 602423801);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 14, 'instructor:command-375', '{"type":"roomed","room":"52ZDSS"}
{"type":"placed","student":"s1","place":{"room":"52ZDSS","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"52ZDSS","seat":"P2","role":"player"}}', 215709963);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 0, '', '{"type":"opened","code":"52ZDSS","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"CTTZ3C"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 4038292685);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 17, '', '{"type":"enrolled","room":"52ZDSS","members":{"m2":"s1","m3":"s2"}}', 1706549446);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 3136854157);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 18, 'instructor:command-376', '{"type":"placed","student":"s1","place":null}', 47630717);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 6, '', '{"type":"left","member":"m2"}', 3267561790);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 19, 'instructor:command-377', '{"type":"placed","student":"s2","place":{"room":"52ZDSS","seat":"A1","role":"player"}}', 4138812603);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 7, '', '{"type":"stood","member":"m3"}
{"type":"sat","member":"m3","seat":"A1"}', 1545464089);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 20, 'instructor:command-378', '{"type":"placed","student":"s1","place":{"room":"52ZDSS","seat":"P1","role":"player"}}', 243533689);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 21, '', '{"type":"enrolled","room":"52ZDSS","members":{"m4":"s1"}}', 1536656122);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 9, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 709992525);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 22, 'instructor:command-379', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up","done":false,"misses":{"s2":{"seconds":1,"offline":0}}}
{"type":"stepped","step":3,"at":1767603974600}', 1056185554);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 11, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"64XZUXV8_PnD"}', 3923525199);
INSERT INTO three_armies.log VALUES ('session/64XZUXV8_PnD', 0, '', '{"format":"three-armies.record/1","id":"64XZUXV8_PnD","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1215615497);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 24, '', '{"type":"played","room":"52ZDSS","session":"64XZUXV8_PnD","at":1767603974600,"scope":{"meeting":1}}', 3856140053);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 14, 'm4:command-380', '{"type":"aided","member":"m4","aid":{"type":"stopped","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"}},"seq":4}', 2852920370);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 15, 'm4:command-381', '{"type":"aided","member":"m4","aid":{"type":"helped","re":null},"seq":4}', 2862659174);
INSERT INTO three_armies.log VALUES ('session/64XZUXV8_PnD', 5, 'm4:command-382', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}', 2225759018);
INSERT INTO three_armies.log VALUES ('session/64XZUXV8_PnD', 7, '', '{"seq":7,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1453660733);
INSERT INTO three_armies.log VALUES ('session/64XZUXV8_PnD', 8, 'm3:command-383', '{"seq":8,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 2106657301);
INSERT INTO three_armies.log VALUES ('session/64XZUXV8_PnD', 10, '', '{"seq":10,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2986344368);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 16, '', '{"type":"over"}', 4091655424);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 25, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"64XZUXV8_PnD","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"64XZUXV8_PnD","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game 64XZUXV8_PnD","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game 64XZUXV8_PnD","done":true}
{"type":"marked","session":"64XZUXV8_PnD"}', 3902041640);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 30, 'instructor:command-384', '{"type":"stepped","step":4,"at":1767603976300}
{"type":"discussion-opened","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"64XZUXV8_PnD","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false},"since":1767603976300}', 3150081365);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 32, 's1:command-385', '{"type":"discussion-voted","student":"s1","option":"count-1"}', 3775191144);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 33, 's2:command-386', '{"type":"discussion-voted","student":"s2","option":"count-0"}', 173734072);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 34, 'instructor:command-387', '{"type":"discussion-advanced","stage":"talk"}', 88491876);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 35, 'instructor:command-388', '{"type":"discussion-advanced","stage":"second-vote"}', 740232730);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 36, 's2:command-389', '{"type":"discussion-voted","student":"s2","option":"count-1"}', 909418186);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 37, 'instructor:command-390', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2"],"done":false}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2"],"done":true}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}}]}', 2827775224);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 41, 'instructor:command-391', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"64XZUXV8_PnD","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"since":1767603978700}', 3351247145);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 42, 'instructor:command-392', '{"type":"stepped","step":5,"at":1767603978800}', 1227315427);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 43, 's1:command-393', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"944776e297a7689b7878"}', 4139864716);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 44, 's1:command-394', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":5}', 1086832337);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 47, 's1:command-395', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"6e36fdf4e9f8e312bc1c"}', 2247083954);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 48, 's1:command-396', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"6e36fdf4e9f8e312bc1c","option":"notebook-7-7-09:00"},"ticket":true}]}', 2996850526);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 49, 's1:command-397', '{"type":"posed","quiz":"ticket-1-s1","concept":"choosing","seed":"3155b901705a4227e5fa"}', 1681039916);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 50, 's1:command-398', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"own-value","source":{"kind":"question","topic":"choosing","seed":"3155b901705a4227e5fa","option":"any-time"},"ticket":true}]}', 901967235);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 51, 's2:command-399', '{"type":"posed","quiz":"ticket-1-s2","concept":"promising","seed":"95ec31cd7db35012cfed"}', 2177962693);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 52, 's2:command-400', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"95ec31cd7db35012cfed","option":"reject-2-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 4164028458);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 54, 's2:command-401', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"1c9fd29eab0726ed232e"}', 1917478681);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 55, 's2:command-402', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"},"ticket":true}]}', 740085524);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 56, 'instructor:command-403', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"ticket","done":false}
{"type":"stepped","step":6,"at":1767603980400}', 1571029123);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2108737911);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2600342845);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 58, 'instructor:command-404', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"incomplete":true},"s2":{"participation":75,"understanding":0,"incomplete":true}},"steps":[{"kind":"arrive","minutes":1},{"kind":"warm-up","minutes":2},{"kind":"missions","minutes":10},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":1}]}', 1797166712);
INSERT INTO three_armies.log VALUES ('room/52ZDSS', 17, '', '{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"rekeyed","member":"m1","token":""}', 3338361971);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 59, 'instructor:command-405', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}]}', 1814821925);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 61, 'instructor:command-406', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 3736438947);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 62, '', '{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}', 224511764);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 63, '', '{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 2191064123);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 64, 'instructor:command-407', '{"type":"roomed","room":"G92CJR"}
{"type":"placed","student":"s1","place":{"room":"G92CJR","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"G92CJR","seat":"A1","role":"player"}}', 3033225958);
INSERT INTO three_armies.log VALUES ('room/G92CJR', 0, '', '{"type":"opened","code":"G92CJR","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"CTTZ3C"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 4160081134);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 67, '', '{"type":"enrolled","room":"G92CJR","members":{"m2":"s1","m3":"s2"}}', 2701606545);
INSERT INTO three_armies.log VALUES ('room/G92CJR', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}', 885941484);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 68, 'instructor:command-408', '{"type":"placed","student":"s1","place":null}', 2463823484);
INSERT INTO three_armies.log VALUES ('room/G92CJR', 6, '', '{"type":"left","member":"m2"}', 1175734679);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 69, 'instructor:command-409', '{"type":"placed","student":"s2","place":{"room":"G92CJR","seat":"A1","role":"player"}}', 3220786638);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 70, 'instructor:command-410', '{"type":"placed","student":"s1","place":{"room":"G92CJR","seat":"P1","role":"player"}}', 1810806253);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 71, '', '{"type":"enrolled","room":"G92CJR","members":{"m4":"s1"}}', 3383307578);
INSERT INTO three_armies.log VALUES ('room/G92CJR', 7, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 3872056477);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 72, 'instructor:command-411', '{"type":"stepped","step":1,"at":1767603981500}', 2984165363);
INSERT INTO three_armies.log VALUES ('room/G92CJR', 9, 'm1:round-2-fill m1:round-2-start', '{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"nGcOsEyAQOMy"}', 4258574983);
INSERT INTO three_armies.log VALUES ('session/nGcOsEyAQOMy', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"nGcOsEyAQOMy","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2833064313);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 73, '', '{"type":"played","room":"G92CJR","session":"nGcOsEyAQOMy","at":1767603981500,"scope":{"meeting":2}}', 3347298712);
INSERT INTO three_armies.log VALUES ('session/nGcOsEyAQOMy', 4, 'm4:command-412', '{"seq":4,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 2586974775);
INSERT INTO three_armies.log VALUES ('session/nGcOsEyAQOMy', 6, '', '{"seq":6,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 4160278919);
INSERT INTO three_armies.log VALUES ('session/nGcOsEyAQOMy', 7, 'm3:command-413', '{"seq":7,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"working"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":8,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 714340560);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 74, 'instructor:command-414', '{"type":"stepped","step":2,"at":1767603982500}', 4145140959);
INSERT INTO three_armies.log VALUES ('session/nGcOsEyAQOMy', 9, '', '{"seq":9,"at":1000,"type":"dawn","ends":2000}', 2155687877);
INSERT INTO three_armies.log VALUES ('session/nGcOsEyAQOMy', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2795057463);
INSERT INTO three_armies.log VALUES ('session/nGcOsEyAQOMy', 11, '', '{"seq":11,"at":2000,"type":"ended"}', 3261455902);
INSERT INTO three_armies.log VALUES ('room/G92CJR', 11, '', '{"type":"over"}', 465991365);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 75, '', '{"type":"observed","scope":{"meeting":2},"who":"s2","evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"nGcOsEyAQOMy","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"held":{"armies":2,"notebook":{"state":"working"},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}]}
{"type":"participated","scope":{"meeting":2},"who":["s1"],"activity":"game nGcOsEyAQOMy","done":true}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"game nGcOsEyAQOMy","done":true}
{"type":"marked","session":"nGcOsEyAQOMy"}', 2890074402);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 79, 'instructor:command-415', '{"type":"graded-by","mark":"participation"}', 3140712543);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 80, 'instructor:command-416', '{"type":"assigned","assignment":1,"task":{"kind":"questions","concepts":["choosing"],"count":2},"uniform":true,"title":null,"until":null,"required":true}', 567917031);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 81, 'instructor:command-417', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":null,"until":null,"required":true}', 3220024099);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 348718654);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 82, 'instructor:command-418', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 1196033755);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 83, 'instructor:command-419', '{"type":"assigned","assignment":3,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null,"required":true}', 3999141782);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 84, 'instructor:command-420', '{"type":"assigned","assignment":4,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general who promises a number must refuse every lower one.","zh":"将军承诺了一个编号，从此就要拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own letters, and remember only what you write in your notebook.","zh":"你只看得到送到手里的信，只记得住写进记录本的事。"},{"en":"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.","zh":"询问信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"A promise rules out lower numbers, but not higher ones.","zh":"承诺只挡住更小的编号，不挡更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"required":true}', 2162954596);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 85, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767603984700}', 2771602309);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 86, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767603984800}', 4130934746);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 87, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"1bd87b5531b4ef543aa8"}', 1376570361);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 88, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"1bd87b5531b4ef543aa8","option":"time-04:00"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 3077136562);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 91, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"6e871e359140a5cc79d0"}', 296585154);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 92, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 1528262950);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 95, '', '{"type":"attempted","assignment":3,"person":"p1","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs","room":"FYYYPH","role":"A1","at":1767603985300}', 1418170588);
INSERT INTO three_armies.log VALUES ('room/FYYYPH', 0, '', '{"type":"opened","code":"FYYYPH","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"CTTZ3C","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 3727098365);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 96, '', '{"type":"enrolled","room":"FYYYPH","members":{"m2":"p1"}}', 3972623998);
INSERT INTO three_armies.log VALUES ('room/FYYYPH', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"8j3s0EsCusWK"}', 1098542997);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 0, '', '{"format":"three-armies.record/1","id":"8j3s0EsCusWK","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 361823578);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 97, '', '{"type":"played","room":"FYYYPH","session":"8j3s0EsCusWK","at":1767603985300,"lesson":"first-scene","scope":{"assignment":3}}', 33466566);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 15, 'm2:command-421', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 1428885044);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 3379169441);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 20, 'm2:command-422', '{"seq":20,"at":2300,"type":"chose","seat":"A1","step":1,"option":"yes"}
{"seq":21,"at":2300,"type":"stepped","step":2,"say":{}}
{"seq":22,"at":2300,"type":"crashed","seat":"A2"}
{"seq":23,"at":2300,"type":"stepped","step":3,"say":{}}
{"seq":24,"at":2300,"type":"recovered","seat":"A2"}
{"seq":25,"at":2300,"type":"stepped","step":4,"say":{}}
{"seq":26,"at":2300,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":27,"at":2300,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":28,"at":2300,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2800,"fate":"arrive","until":null}
{"seq":29,"at":2300,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 3672971252);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 30, '', '{"seq":30,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}
{"seq":31,"at":2400,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":32,"at":2400,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":2500,"fate":"arrive","until":null}', 3702031575);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 33, '', '{"seq":33,"at":2500,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3760598928);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 34, '', '{"seq":34,"at":2800,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 2937883953);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 35, 'm2:command-423', '{"seq":35,"at":3400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":36,"at":3400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3900,"fate":"arrive","until":null}', 856189559);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 37, '', '{"seq":37,"at":3900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}
{"seq":38,"at":3900,"type":"stepped","step":5,"say":{}}
{"seq":39,"at":3900,"type":"cued","seat":"A1","cue":{"step":5,"task":"ask","topic":"is-chosen"}}', 1055928170);
INSERT INTO three_armies.log VALUES ('session/8j3s0EsCusWK', 40, 'm2:command-424', '{"seq":40,"at":4500,"type":"chose","seat":"A1","step":5,"option":"cannot-tell"}
{"seq":41,"at":4500,"type":"ended"}', 3512320891);
INSERT INTO three_armies.log VALUES ('room/FYYYPH', 8, '', '{"type":"over"}', 2368055502);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 98, '', '{"type":"scored","room":"FYYYPH","result":{"lasted":4500,"outcome":"consensus","goals":[true,true,false],"broken":[],"answers":["right","wrong"],"acted":true,"ended":1767603989800}}', 4078782641);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 99, '', '{"type":"observed","scope":{"assignment":3},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"8j3s0EsCusWK","seq":15,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"8j3s0EsCusWK 1","option":null}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"8j3s0EsCusWK 1","option":"yes"}},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"8j3s0EsCusWK","seq":35,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"8j3s0EsCusWK 5","option":null}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"8j3s0EsCusWK 5","option":"cannot-tell"}}]}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"8j3s0EsCusWK"}', 2509160948);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 103, '', '{"type":"attempted","assignment":3,"person":"p2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI","room":"8M6VDM","role":"A1","at":1767603991400}', 2867984002);
INSERT INTO three_armies.log VALUES ('room/8M6VDM', 0, '', '{"type":"opened","code":"8M6VDM","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"CTTZ3C","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 3486792627);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 104, '', '{"type":"enrolled","room":"8M6VDM","members":{"m2":"p2"}}', 204779169);
INSERT INTO three_armies.log VALUES ('room/8M6VDM', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"VkdZn7BhKHju"}', 3172545458);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 80, 's2:command-476', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"80f1865b29ad09ad20f2","option":"time-04:00"},"ticket":true}]}', 934626207);
INSERT INTO three_armies.log VALUES ('session/VkdZn7BhKHju', 0, '', '{"format":"three-armies.record/1","id":"VkdZn7BhKHju","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 2585211136);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 105, '', '{"type":"played","room":"8M6VDM","session":"VkdZn7BhKHju","at":1767603991400,"lesson":"first-scene","scope":{"assignment":3}}', 1215823168);
INSERT INTO three_armies.log VALUES ('session/VkdZn7BhKHju', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 3136689414);
INSERT INTO three_armies.log VALUES ('session/VkdZn7BhKHju', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 588899912);
INSERT INTO three_armies.log VALUES ('session/VkdZn7BhKHju', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3294050818);
INSERT INTO three_armies.log VALUES ('session/VkdZn7BhKHju', 15, 'm2:command-425', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 3935195365);
INSERT INTO three_armies.log VALUES ('session/VkdZn7BhKHju', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 3258319827);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 106, '', '{"type":"attempted","assignment":4,"person":"p1","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms","room":"DBHW47","role":"A2","at":1767603993800}', 3579799477);
INSERT INTO three_armies.log VALUES ('room/DBHW47', 0, '', '{"type":"opened","code":"DBHW47","settings":{"armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"lesson":{"id":"one-general"}},"class":"CTTZ3C","attempt":4}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 4236130634);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 107, '', '{"type":"enrolled","room":"DBHW47","members":{"m2":"p1"}}', 2920971122);
INSERT INTO three_armies.log VALUES ('room/DBHW47', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"hL9xiWymcexX"}', 1897237833);
INSERT INTO three_armies.log VALUES ('session/hL9xiWymcexX', 0, '', '{"format":"three-armies.record/1","id":"hL9xiWymcexX","armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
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
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 1364925992);
INSERT INTO three_armies.log VALUES ('class/CTTZ3C', 108, '', '{"type":"played","room":"DBHW47","session":"hL9xiWymcexX","at":1767603993800,"lesson":"one-general","scope":{"assignment":4}}', 2191100127);
INSERT INTO three_armies.log VALUES ('session/hL9xiWymcexX', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 3159059251);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 81, 's2:command-477', '{"type":"posed","quiz":"ticket-1-s2","concept":"majorities","seed":"03d9146d1608d0756fff"}', 2719574082);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 4, 'instructor:command-493', '{"type":"assigned","assignment":1,"task":{"kind":"puzzles","puzzles":["no-report"]},"uniform":true,"title":null,"until":null,"required":true}', 3444834582);
INSERT INTO three_armies.log VALUES ('session/hL9xiWymcexX', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 1422040737);
INSERT INTO three_armies.log VALUES ('session/hL9xiWymcexX', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3858059464);
INSERT INTO three_armies.log VALUES ('session/hL9xiWymcexX', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3644088125);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 0, '', '{"type":"opened","code":"T6HECP","link":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc","passphrase":"iE_t45Fiz38pxVZNIKwMeA.31ZyYaQAHhRgcWjJYp2h4D0xRpR2XEre2TC4JaEnGhk","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1673525297);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 2, 'instructor:command-426', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 2374059624);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 3, 'instructor:command-427', '{"type":"planned","steps":[{"kind":"arrive","minutes":4,"id":"0"},{"kind":"play","minutes":10,"lesson":null,"id":"2"},{"kind":"discuss","minutes":7,"id":"4"},{"kind":"play","minutes":9,"lesson":"all-at-once","id":"5"},{"kind":"discuss","minutes":8,"id":"7"},{"kind":"end","minutes":4,"id":"8"}],"step":0}
{"type":"planned","steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"brief","minutes":3,"id":"brief","slideNotes":{"problem":"Begin with the two generals."}},{"kind":"slides","minutes":5,"id":"own","title":"Quorums","notes":"Go slowly.","slides":["# Quorums","- 多数派"]},{"kind":"vote","minutes":2,"id":"vote","question":{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"}},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket","questions":[{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"},{"text":"突袭之后还剩下什么？","options":["记录本","什么都没有"],"answer":1}]},{"kind":"end","minutes":null,"id":"end"}],"step":0,"slide":0}', 753243691);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 5, '', '{"type":"visited"}', 2124450430);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 6, '', '{"type":"visited"}', 96340125);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 7, '', '{"type":"visited"}', 2590280451);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 8, '', '{"type":"arrived","student":"s1","token":"x2TiHpspSElwId48-YAeJjy9q6fKiKiz2KoUd2aCdxQ"}
{"type":"went-home","students":["s1"]}', 891321248);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 10, '', '{"type":"arrived","student":"s2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}', 1916173774);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 11, '', '{"type":"arrived","student":"s3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}', 2076975258);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 12, '', '{"type":"arrived","student":"s1","token":"x2TiHpspSElwId48-YAeJjy9q6fKiKiz2KoUd2aCdxQ"}', 737366448);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 13, 'instructor:command-428', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603999300}', 3196322969);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 15, 'instructor:command-429', '{"type":"slide-shown","slide":2,"beat":1}', 376659228);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 16, 'instructor:command-430', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603999500}', 3188423704);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 17, 'instructor:command-431', '{"type":"slide-shown","slide":1}', 1544419728);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 18, 'instructor:command-432', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603999700}
{"type":"discussion-opened","question":{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},"origin":null}', 1871709397);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 20, 's1:command-433', '{"type":"discussion-voted","student":"s1","option":"b"}', 3535340525);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 21, 's2:command-434', '{"type":"discussion-voted","student":"s2","option":"a"}', 3088508715);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 22, 'instructor:command-435', '{"type":"discussion-advanced","stage":"talk"}', 3554542906);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 23, 'instructor:command-436', '{"type":"discussion-advanced","stage":"first-vote"}', 3119613221);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 24, 'instructor:command-437', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2"],"done":true}
{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"vote","discussion":1,"option":"b"}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"vote","discussion":1,"option":"a"}}]}', 1730841692);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 28, 'instructor:command-438', '{"type":"roomed","room":"X3PH9P"}
{"type":"placed","student":"s2","place":{"room":"X3PH9P","seat":"P1","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"X3PH9P","seat":"P2","role":"player"}}
{"type":"placed","student":"s1","place":{"room":"X3PH9P","seat":"A1","role":"player"}}', 2553302286);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 82, 's2:command-478', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"03d9146d1608d0756fff","option":"count-1"},"ticket":true}]}', 4138408628);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 0, '', '{"type":"opened","code":"X3PH9P","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"T6HECP"}
{"type":"joined","member":"m1","token":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc"}', 4226608985);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 32, '', '{"type":"enrolled","room":"X3PH9P","members":{"m2":"s2","m3":"s3","m4":"s1"}}', 3985075368);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 2, '', '{"type":"joined","member":"m2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"joined","member":"m3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"joined","member":"m4","token":"x2TiHpspSElwId48-YAeJjy9q6fKiKiz2KoUd2aCdxQ"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"A1"}', 1218652549);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 33, 'instructor:command-439', '{"type":"placed","student":"s1","place":null}', 1282763240);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 8, '', '{"type":"left","member":"m4"}', 671659387);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 34, 'instructor:command-440', '{"type":"placed","student":"s2","place":null}', 347646097);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 9, '', '{"type":"left","member":"m2"}', 3714042979);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 35, 'instructor:command-441', '{"type":"placed","student":"s3","place":null}', 2328824334);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 10, '', '{"type":"left","member":"m3"}', 1041970169);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 36, 'instructor:command-442', '{"type":"placed","student":"s1","place":{"room":"X3PH9P","seat":"P1","role":"player"}}', 2263744692);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 37, '', '{"type":"enrolled","room":"X3PH9P","members":{"m5":"s1"}}', 2102755158);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 11, '', '{"type":"joined","member":"m5","token":"x2TiHpspSElwId48-YAeJjy9q6fKiKiz2KoUd2aCdxQ"}
{"type":"sat","member":"m5","seat":"P1"}', 3215690416);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 38, 'instructor:command-443', '{"type":"placed","student":"s2","place":{"room":"X3PH9P","seat":"A1","role":"player"}}', 2204029155);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 39, '', '{"type":"enrolled","room":"X3PH9P","members":{"m6":"s2"}}', 1698605729);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 13, '', '{"type":"joined","member":"m6","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"sat","member":"m6","seat":"A1"}', 3283935932);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 40, 'instructor:command-444', '{"type":"placed","student":"s3","place":{"room":"X3PH9P","seat":"A2","role":"player"}}', 3008278792);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 41, '', '{"type":"enrolled","room":"X3PH9P","members":{"m7":"s3"}}', 2160285510);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 15, '', '{"type":"joined","member":"m7","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"sat","member":"m7","seat":"A2"}', 645716136);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 42, 'instructor:command-445', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604001100}', 4086859872);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 17, '', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 1696109244);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 18, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"begun","session":"Fz5sVCdEAcYT"}', 3157736574);
INSERT INTO three_armies.log VALUES ('session/Fz5sVCdEAcYT', 0, '', '{"format":"three-armies.record/1","id":"Fz5sVCdEAcYT","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m6","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m7","bot":false}', 227304296);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 44, '', '{"type":"played","room":"X3PH9P","session":"Fz5sVCdEAcYT","at":1767604001100,"scope":{"meeting":1}}', 3174333504);
INSERT INTO three_armies.log VALUES ('session/Fz5sVCdEAcYT', 5, 'm5:command-446', '{"seq":5,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 149953124);
INSERT INTO three_armies.log VALUES ('session/Fz5sVCdEAcYT', 7, '', '{"seq":7,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3938645796);
INSERT INTO three_armies.log VALUES ('session/Fz5sVCdEAcYT', 8, 'm6:command-447', '{"seq":8,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 3944389944);
INSERT INTO three_armies.log VALUES ('session/Fz5sVCdEAcYT', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3219035300);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 45, 'instructor:command-448', '{"type":"stepped","step":5,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604002600}', 1279833157);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 20, '', '{"type":"over"}', 2380274470);
INSERT INTO three_armies.log VALUES ('session/Fz5sVCdEAcYT', 11, '', '{"seq":11,"at":1500,"type":"ended"}', 1517155195);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 46, '', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"Fz5sVCdEAcYT","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game Fz5sVCdEAcYT","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game Fz5sVCdEAcYT","done":true}
{"type":"activity-counted","meeting":1,"activity":"game","on":true}
{"type":"marked","session":"Fz5sVCdEAcYT"}', 3812627251);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 83, 's2:command-479', '{"type":"posed","quiz":"ticket-1-s2","concept":"reporting","seed":"a4cbd9dbc9601786f580"}', 3604938946);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 84, 's2:command-480', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"reporting","right":false,"helped":false,"misconception":"report-nothing","source":{"kind":"question","topic":"reporting","seed":"a4cbd9dbc9601786f580","option":"report-nothing"},"ticket":true}]}', 4047341202);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 85, 's3:command-481', '{"type":"posed","quiz":"ticket-1-s3","concept":"promising","seed":"bc8e683b00778aa0eecf"}', 872519325);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 5, '', '{"type":"arrived","student":"s1","token":"KqNR4iYzbvmYdSmq1MHo4dwLtiWmDWc1Y8t-nxl8xPw"}', 2798997048);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 51, 'instructor:command-450', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"Fz5sVCdEAcYT","seq":7,"at":800,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"film":{"before":["opening","pause"],"after":[1,"charge"]},"since":1767604004400}', 4005123501);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 52, 'instructor:command-451', '{"type":"shot-shown","shot":null,"since":1767604004500}', 954180582);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 53, 'instructor:command-452', '{"type":"stepped","step":7,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604004600}', 2709246254);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 54, 's1:command-453', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"447a26c06a0fd5c46f4b"}', 4081492334);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 55, 's1:command-454', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"447a26c06a0fd5c46f4b","option":"reject-3-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":9,"questions":[{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},{"concept":null,"text":"突袭之后还剩下什么？","options":[{"id":"a","text":"记录本"},{"id":"b","text":"什么都没有"}],"key":"b","explanation":{"text":"","misconceptions":{}}}]}', 175451248);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 58, 's1:command-455', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"e5a1b3da9b13e11c6833"}', 4065496041);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 59, 's1:command-456', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"e5a1b3da9b13e11c6833","option":"notebook-3-5-05:00"},"ticket":true}]}', 3974963186);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 60, 's1:command-457', '{"type":"posed","quiz":"ticket-1-s1","concept":"choosing","seed":"b0a95ceb1e25ee1002f1"}', 2167366460);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 61, 's1:command-458', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"b0a95ceb1e25ee1002f1","option":"no-time"},"ticket":true}]}', 3594802000);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 62, 's1:command-459', '{"type":"posed","quiz":"ticket-1-s1","concept":"majorities","seed":"e8b6fc6436459f4b3b98"}', 407852954);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 63, 's1:command-460', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"e8b6fc6436459f4b3b98","option":"count-1"},"ticket":true}]}', 2063125);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 64, 's1:command-461', '{"type":"posed","quiz":"ticket-1-s1","concept":"reporting","seed":"eae365c691bd5075a430"}', 589490149);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 65, 's1:command-462', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"reporting","right":false,"helped":false,"misconception":"report-unaccepted","source":{"kind":"question","topic":"reporting","seed":"eae365c691bd5075a430","option":"report-4-04:00"},"ticket":true}]}', 1187624082);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 66, 's1:command-463', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"400ee587fe29749c17dc"}', 2287851427);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 67, 's1:command-464', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"400ee587fe29749c17dc","option":"reject-6-3-06:00"},"ticket":true}]}', 3944047263);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 68, 's1:command-465', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"93fa455c08ab905f270f"}', 788833473);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 69, 's1:command-466', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"93fa455c08ab905f270f","option":"notebook-2-3-07:00"},"ticket":true}]}', 893517296);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 70, 's1:command-467', '{"type":"posed","quiz":"ticket-1-s1","own":0}', 3960246122);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 71, 's1:command-468', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"own","index":0,"option":"b"},"ticket":true}]}', 632725270);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 72, 's1:command-469', '{"type":"posed","quiz":"ticket-1-s1","own":1}', 320606783);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 73, 's1:command-470', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":1,"option":"b"},"ticket":true}]}', 1535730627);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 74, 's2:command-471', '{"type":"posed","quiz":"ticket-1-s2","concept":"promising","seed":"86bcbcdf6a545c99efb5"}', 3432074923);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 75, 's2:command-472', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"86bcbcdf6a545c99efb5","option":"reject-2-1-07:00"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 1089121695);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 77, 's2:command-473', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"0849c2c38f9bcf636c12"}', 2250098169);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 78, 's2:command-474', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"0849c2c38f9bcf636c12","option":"accepted-4-4-06:00"},"ticket":true}]}', 2661989963);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 79, 's2:command-475', '{"type":"posed","quiz":"ticket-1-s2","concept":"choosing","seed":"80f1865b29ad09ad20f2"}', 3490969232);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 86, 's3:command-482', '{"type":"observed","scope":{"meeting":1},"who":"s3","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"bc8e683b00778aa0eecf","option":"prepare-8"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s3"],"activity":"ticket","done":true}', 737699706);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 88, 'instructor:command-483', '{"type":"stepped","step":8,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767604009500}', 278969143);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 89, 'instructor:command-484', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":26},"s2":{"participation":100,"understanding":0,"ungraded":true},"s3":{"participation":100,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket"},{"kind":"end","minutes":null,"id":"end"}]}', 2829571117);
INSERT INTO three_armies.log VALUES ('room/X3PH9P', 21, '', '{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 3304941780);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 90, 'instructor:command-485', '{"type":"key-corrected","question":1,"key":"a","meeting":1,"author":{"by":"owner","at":1767604009700},"understanding":{"s1":11,"s2":0,"s3":0}}', 1241459411);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 91, 'instructor:command-486', '{"type":"key-corrected","question":0,"key":"c","keep":true,"meeting":1,"author":{"by":"owner","at":1767604009800},"understanding":{"s1":11,"s2":0,"s3":0}}', 3705277108);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 92, 'instructor:command-487', '{"type":"assigned","assignment":1,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"Puzzles","until":1767643200000,"required":true}', 4129296229);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 93, 'instructor:command-488', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"For Zoe","until":null,"records":["r1"],"required":true}', 1833191820);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 94, 'instructor:command-489', '{"type":"assigned","assignment":3,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"Practice","until":null,"required":true}
{"type":"column-counted","column":"homework_3","on":false}', 3411127778);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 96, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"j7pJmdhVwopBwIrReZk0e2mx-DYPkMhqif4zWEf3rTk","at":1767604010300}', 3817349575);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 97, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 4180232626);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 100, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"ah3uZI8fghcUIbBOlageKA5mL11Sce4YoeYcP3HBALs","at":1767604010500}', 3163436258);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 101, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 1171099545);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 104, '', '{"type":"worksheet-begun","assignment":1,"person":"p2","token":"1-piR-OAomwIftBQAtMOHCbAZSCFxDSDB4G0vOAjVF8","at":1767604010700}', 4004220107);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 105, '', '{"type":"solved","assignment":1,"person":"p2","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}', 3861893907);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 108, '', '{"type":"worksheet-begun","assignment":3,"person":"p3","token":"8HwerKna-ms1x6H9MLDWK4lSB_nbBrennfG_yCNO1wo","at":1767604010900}', 3934591717);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 109, '', '{"type":"solved","assignment":3,"person":"p3","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":3},"who":["p3"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p3"],"activity":"homework end","done":false}', 1915902453);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 112, '', '{"type":"visited"}', 2863310555);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 113, '', '{"type":"visited"}', 896542021);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 114, '', '{"type":"visited"}', 1553441565);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 115, '', '{"type":"visited"}', 3276611715);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 116, '', '{"type":"visited"}', 3092488800);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 117, '', '{"type":"visited"}', 663298558);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 118, '', '{"type":"signed-out","people":["p3"]}', 2020104317);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 119, '', '{"type":"signed-out","people":["p3"]}', 3610036794);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 120, '', '{"type":"arrived","student":"s4","token":"AxRhjf1zHaXNtTBP9J3-4MOTCcV2zkhpop7DhLN4-co"}', 3481729834);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 121, '', '{"type":"worksheet-begun","assignment":1,"person":"p4","token":"pRA-fVdWJtQIdzz8hrC8sjTbfLvmGTnz3ARxAhTgLn8","at":1767604012100}', 3334667538);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 122, '', '{"type":"solved","assignment":1,"person":"p4","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p4"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p4"],"activity":"homework end","done":false}', 4136857238);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 125, 's4:command-490', '{"type":"withdrew","student":"s4","asks":true}', 1521915149);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 126, '', '{"type":"deletion-declined","students":["s4","p4"]}', 3249655663);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 127, '', '{"type":"signed-out","people":["s4","p4"]}', 2351247716);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 128, '', '{"type":"signed-out","people":["s4","p4"]}', 1287894437);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 129, '', '{"type":"deleted","who":["p4"]}', 309649111);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 130, 'instructor:command-491', '{"type":"column-counted","column":"homework_2","on":false}', 443006877);
INSERT INTO three_armies.log VALUES ('class/T6HECP', 131, 'instructor:command-492', '{"type":"links-required","on":true}
{"type":"signed-out","people":null}', 3335027385);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 0, '', '{"type":"opened","code":"3N58J2","link":"wF1gRPLT_v1_ig6D_0aaiZspBUGH7xlj86ow0-qO3EY","passphrase":"cIxUq-_vQ5iHh47gifNNjg.CVImHMcCN-pZzdCrPD-amJzEtl5ERLUyAvvYoqVwh6I","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"rehearsal-set","status":"on"}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 2583581912);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 6, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"rQ9aXAVdF4GMlM3UBHRL2pI_U56s0k37Y0yp3zPHIh8","at":1767604014200}', 3961563993);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 7, '', '{"type":"arrived","student":"s2","token":"yeFb77d0jSPsWPIUeMAp56rQopHxU-UJCBQqqqV7-8k"}', 3342579759);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 8, '', '{"type":"worksheet-begun","assignment":1,"person":"p2","token":"Lw1-me20tHQvPBPBpe7B0azCtvBndEUQ0PGGnqMpsaQ","at":1767604014500}', 3314532796);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 9, '', '{"type":"arrived","student":"s3","token":"MCW8XEK64adhik8H3ECmNpCS9OqKgnhl78ZovIV0iPE"}', 2092093705);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 10, '', '{"type":"worksheet-begun","assignment":1,"person":"p3","token":"U8WnwNzV19Eg2LIw4OzurLa7U8picxbpIQitsciHESU","at":1767604014800}', 3759947256);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 11, '', '{"type":"arrived","student":"s4","token":"_73rXaPYCEWOEvadbrLinEsQi7RBcfbFgfTeDIHcpo0"}', 4228211327);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 12, '', '{"type":"worksheet-begun","assignment":1,"person":"p4","token":"S2rBWeS1Ys6sv5bIU0HLuOZdxfV0TkOu6Gz0acbAEqU","at":1767604015100}', 360978882);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 13, 'instructor:command-494', '{"type":"counting-begun"}
{"type":"roomed","room":"NZ84BG"}
{"type":"placed","student":"s1","place":{"room":"NZ84BG","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"NZ84BG","seat":"P2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"NZ84BG","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"NZ84BG","seat":"A1","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"JHPMZZKHKVBNCDZXPZMW","at":1767604015200}', 3137101377);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 0, '', '{"type":"opened","code":"NZ84BG","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"3N58J2"}
{"type":"joined","member":"m1","token":"wF1gRPLT_v1_ig6D_0aaiZspBUGH7xlj86ow0-qO3EY"}', 3221067863);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 20, '', '{"type":"enrolled","room":"NZ84BG","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4"}}
{"type":"mission-set","room":"NZ84BG","number":1,"after":null,"campaign":true,"road":"XZQHV"}', 751735806);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 2, '', '{"type":"joined","member":"m2","token":"KqNR4iYzbvmYdSmq1MHo4dwLtiWmDWc1Y8t-nxl8xPw"}
{"type":"joined","member":"m3","token":"yeFb77d0jSPsWPIUeMAp56rQopHxU-UJCBQqqqV7-8k"}
{"type":"joined","member":"m4","token":"MCW8XEK64adhik8H3ECmNpCS9OqKgnhl78ZovIV0iPE"}
{"type":"joined","member":"m5","token":"_73rXaPYCEWOEvadbrLinEsQi7RBcfbFgfTeDIHcpo0"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}', 652190641);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 10, 'm1:dqnw3cxGSAcV-fill m1:dqnw3cxGSAcV-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"road":"XZQHV","mission":1,"campaign":true}}
{"type":"manned","seat":"A2","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"dilJueA3S9kH"}', 1549895997);
INSERT INTO three_armies.log VALUES ('session/dilJueA3S9kH', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"dilJueA3S9kH","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"road":"XZQHV","mission":1,"campaign":{"ends":300000},"march":{"night":"first","clock":"brisk","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"09:00","P2":"05:00","P3":"06:00"},{"P1":"09:00","P2":"08:00","P3":"04:00"},{"P1":"07:00","P2":"06:00","P3":"04:00"},{"P1":"09:00","P2":"06:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 1215957834);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 22, '', '{"type":"played","room":"NZ84BG","session":"dilJueA3S9kH","at":1767604015200,"scope":{"meeting":1}}', 871958459);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 23, 'instructor:command-495', '{"type":"nights-held","on":true}', 974214339);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 24, 'instructor:command-496', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"JHPMZZKHKVBNCDZXPZMW","at":1767604015400}', 942614888);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 14, '', '{"type":"over"}', 2008069965);
INSERT INTO three_armies.log VALUES ('session/dilJueA3S9kH', 169, '', '{"seq":169,"at":200,"type":"ended"}', 51940789);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 15, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 948805361);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 16, '', '{"type":"scored","session":"dilJueA3S9kH","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":200,"progress":{"taken":0,"of":4,"road":"XZQHV","edition":2}}}', 2280522220);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 25, '', '{"type":"marked","session":"dilJueA3S9kH"}', 3961883107);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 26, 'instructor:command-497', '{"type":"deleted","who":["s1","p1"]}', 3729764339);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 17, '', '{"type":"left","member":"m2"}', 2962089565);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 27, 'instructor:command-498', '{"type":"withdrew","student":"s2","asks":false}', 831521987);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 18, '', '{"type":"left","member":"m3"}', 3939412651);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 28, 's4:command-499', '{"type":"withdrew","student":"s4","asks":false}', 369378601);
INSERT INTO three_armies.log VALUES ('room/NZ84BG', 19, '', '{"type":"left","member":"m5"}', 530174899);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 29, '', '{"type":"link-added","link":"KLJB0iaHAPbb0TIBA6LZ3p8CllDFkodZrxP1yM7q0CU"}', 1491043311);
INSERT INTO three_armies.log VALUES ('class/3N58J2', 30, 'instructor:command-500', '{"type":"rehearsal-set","status":"ended"}', 566311085);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 0, '', '{"type":"opened","code":"CDCXBT","settings":{"mission":1,"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"campaign":true,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"wLr4nhSmSQLteu7JZsSfTFfCQQqHjwx5p4NY-y2HolQ"}', 1714145382);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 2, 'm1:command-501', '{"type":"sat","member":"m1","seat":"P1"}', 532482337);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 3, '', '{"type":"joined","member":"m2","token":"dozyEzSRulGRxOkIJ6dylBc0MNXgQ3jkLF05LLEeBWA"}', 1865813958);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 4, 'm2:command-502', '{"type":"sat","member":"m2","seat":"A1"}', 2404306771);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 5, '', '{"type":"joined","member":"m3","token":"De3WCjs9GFR0KorSb-jUCF88N3Hgf6t4FVA4fcGXTdE"}', 1166206742);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 6, 'm3:command-503', '{"type":"sat","member":"m3","seat":"A2"}', 2772050802);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 7, '', '{"type":"joined","member":"m4","token":"vi1b5q58QfoWK7smWgp9vE84qLhmFL1XjGAQNp-FEwg"}', 779990027);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 8, 'm4:command-504', '{"type":"sat","member":"m4","seat":"P2"}', 2499849440);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 9, 'm1:command-505', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":1,"campaign":true}}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"qbgK2XrWXrc0"}', 3161523000);
INSERT INTO three_armies.log VALUES ('session/qbgK2XrWXrc0', 0, '', '{"format":"three-armies.record/1","id":"qbgK2XrWXrc0","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"guided","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"mission":1,"campaign":{"ends":300000,"backOff":{"starts":[0,15000,null],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m4","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 1314567348);
INSERT INTO three_armies.log VALUES ('room/CDCXBT', 25, 'm1:after-qbgK2XrWXrc0', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":2,"campaign":true}}
{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"p65S1TpEZ8hu"}', 1060682362);
INSERT INTO three_armies.log VALUES ('session/p65S1TpEZ8hu', 0, '', '{"format":"three-armies.record/1","id":"p65S1TpEZ8hu","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"exam","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[{"match":{"from":"P2","to":"A2","kind":"accept","nth":1},"do":"capture"},{"match":{"from":"P2","to":"A3","kind":"accept","nth":1},"do":"capture"}]},"mission":2,"campaign":{"ends":300000,"backOff":{"starts":[null,0,30000],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 4287909578);
INSERT INTO three_armies.log VALUES ('session/p65S1TpEZ8hu', 7, 'm1:command-513', '{"seq":7,"at":300,"type":"paused"}', 3971318554);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 63, 'm1:command-514', '{"type":"readied","member":"m1","on":true}', 2956763360);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 64, 'm2:command-515', '{"type":"readied","member":"m2","on":true}', 3304382371);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 65, 'm3:command-516', '{"type":"readied","member":"m3","on":true}', 331569318);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 66, 'm4:command-517', '{"type":"readied","member":"m4","on":true}', 2946962346);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 67, 'm5:command-518', '{"type":"readied","member":"m5","on":true}', 1509994614);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 68, 'm6:command-519', '{"type":"readied","member":"m6","on":true}', 3528125503);
INSERT INTO three_armies.log VALUES ('room/BPKC9S', 69, 'm1:after-2r48brHoGzfJ', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":6,"campaign":true}}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"sat","member":"m1","seat":"A3"}
{"type":"sat","member":"m5","seat":"P2"}
{"type":"sat","member":"m6","seat":"P3"}
{"type":"sat","member":"m4","seat":"P1"}
{"type":"begun","session":"WADjuivYxYuW"}', 1485213579);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"WADjuivYxYuW","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":6,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"09:00","P3":"04:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"},{"P1":"08:00","P2":"04:00","P3":"10:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m1","bot":false}', 3418950900);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 169, 'm5:command-520', '{"seq":169,"at":700,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":700,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":700,"type":"sent","letter":{"id":"3rvpmmjx8hz5","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":700,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":700,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":700,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1814,"fate":"arrive","until":null}
{"seq":175,"at":700,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1746,"fate":"arrive","until":null}
{"seq":176,"at":700,"type":"departed","letter":"3rvpmmjx8hz5","copy":1,"due":1766,"fate":"arrive","until":null}
{"seq":177,"at":700,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":1922,"fate":"arrive","until":null}
{"seq":178,"at":700,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2370,"fate":"arrive","until":null}', 3855232092);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 179, '', '{"seq":179,"at":1746,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 697022927);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 180, '', '{"seq":180,"at":1766,"type":"delivered","letter":"3rvpmmjx8hz5","copy":1}', 2020807740);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 181, '', '{"seq":181,"at":1814,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 3476936537);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 182, '', '{"seq":182,"at":1922,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 388960208);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 183, '', '{"seq":183,"at":2370,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 1206768275);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 184, 'm4:command-522', '{"seq":184,"at":2900,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":2900,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":2900,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4497,"fate":"arrive","until":null}
{"seq":187,"at":2900,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4889,"fate":"arrive","until":null}', 2701780091);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 188, '', '{"seq":188,"at":4497,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 2782725130);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 189, '', '{"seq":189,"at":4889,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 747354474);
INSERT INTO three_armies.log VALUES ('session/WADjuivYxYuW', 190, 'm2:command-523', '{"seq":190,"at":5000,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"08:00"}}}
{"seq":191,"at":5000,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":9066,"fate":"arrive","until":null}', 1929241127);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 123, 'instructor:command-529', '{"type":"counting-begun"}
{"type":"roomed","room":"VSQKQ2"}
{"type":"placed","student":"s1","place":{"room":"VSQKQ2","seat":"P1","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"VSQKQ2","seat":"P2","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"VSQKQ2","seat":"P3","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"VSQKQ2","seat":"A1","role":"player"}}
{"type":"placed","student":"s7","place":{"room":"VSQKQ2","seat":"A2","role":"player"}}
{"type":"placed","student":"s8","place":{"room":"VSQKQ2","seat":"A3","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"FKWNTFMHGVXGFPKJCKJM","at":1767604030700}', 1370287266);
INSERT INTO three_armies.log VALUES ('room/VSQKQ2', 0, '', '{"type":"opened","code":"VSQKQ2","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"WWN4K2"}
{"type":"joined","member":"m1","token":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs"}', 3627859370);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 132, '', '{"type":"enrolled","room":"VSQKQ2","members":{"m2":"s1","m3":"s4","m4":"s5","m5":"s6","m6":"s7","m7":"s8"}}
{"type":"mission-set","room":"VSQKQ2","number":1,"after":null,"campaign":true,"road":"WNCJG","clock":"relaxed"}', 983672891);
INSERT INTO three_armies.log VALUES ('room/VSQKQ2', 2, '', '{"type":"joined","member":"m2","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}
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
{"type":"sat","member":"m7","seat":"A3"}', 3111879665);
INSERT INTO three_armies.log VALUES ('room/VSQKQ2', 14, 'm1:-gxqY9A6Hfgd-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"WNCJG","mission":1,"campaign":true}}
{"type":"begun","session":"pXsGXf4cFAVX"}', 1522391157);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"pXsGXf4cFAVX","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"WNCJG","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"07:00","P3":"08:00"},{"P1":"05:00","P2":"10:00","P3":"08:00"},{"P1":"06:00","P2":"04:00","P3":"09:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 1960789110);
INSERT INTO three_armies.log VALUES ('class/WWN4K2', 134, '', '{"type":"played","room":"VSQKQ2","session":"pXsGXf4cFAVX","at":1767604030700,"scope":{"meeting":4}}', 3383738382);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 169, 'm3:command-530', '{"seq":169,"at":800,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":800,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":800,"type":"sent","letter":{"id":"wpe36qwsym3k","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":800,"type":"sent","letter":{"id":"xtyzv9e1pckq","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":800,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":800,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1914,"fate":"arrive","until":null}
{"seq":175,"at":800,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1846,"fate":"arrive","until":null}
{"seq":176,"at":800,"type":"departed","letter":"wpe36qwsym3k","copy":1,"due":1918,"fate":"arrive","until":null}
{"seq":177,"at":800,"type":"departed","letter":"xtyzv9e1pckq","copy":1,"due":2300,"fate":"arrive","until":null}
{"seq":178,"at":800,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2470,"fate":"arrive","until":null}', 3856683487);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 179, '', '{"seq":179,"at":1846,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 2389929320);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 180, '', '{"seq":180,"at":1914,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 3362023711);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 181, '', '{"seq":181,"at":1918,"type":"delivered","letter":"wpe36qwsym3k","copy":1}', 635192836);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 182, '', '{"seq":182,"at":2300,"type":"delivered","letter":"xtyzv9e1pckq","copy":1}', 3996484513);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 183, '', '{"seq":183,"at":2470,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 213751948);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 184, 'm2:command-532', '{"seq":184,"at":3000,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":3000,"type":"sent","letter":{"id":"1.bc7apzxfwj4n","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":3000,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4228,"fate":"arrive","until":null}
{"seq":187,"at":3000,"type":"departed","letter":"1.bc7apzxfwj4n","copy":1,"due":4634,"fate":"arrive","until":null}', 2493280393);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 188, '', '{"seq":188,"at":4228,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 3835946696);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 189, '', '{"seq":189,"at":4634,"type":"delivered","letter":"1.bc7apzxfwj4n","copy":1}', 2096054271);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 190, 'm5:command-533', '{"seq":190,"at":5100,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"09:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"09:00"}}}
{"seq":191,"at":5100,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":8959,"fate":"arrive","until":null}', 1899115382);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 192, 'm6:command-534', '{"seq":192,"at":5200,"type":"answered","by":"A2","re":"1.bc7apzxfwj4n","notebook":{"promised":19,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"1.jjba6k214b9b","from":"A2","to":"P1","n":19,"re":"1.bc7apzxfwj4n","kind":"promise","accepted":{"n":2,"value":"09:00"}}}
{"seq":193,"at":5200,"type":"departed","letter":"1.jjba6k214b9b","copy":1,"due":9005,"fate":"arrive","until":null}', 1075951786);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 194, '', '{"seq":194,"at":8959,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 1302023899);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 195, '', '{"seq":195,"at":9005,"type":"delivered","letter":"1.jjba6k214b9b","copy":1}', 1661503881);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 196, 'm2:command-535', '{"seq":196,"at":9800,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"09:00"}}
{"seq":197,"at":9800,"type":"sent","letter":{"id":"1.p17rywqt3v4d","from":"P1","to":"A2","kind":"accept","n":19,"value":"09:00"}}
{"seq":198,"at":9800,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10939,"fate":"arrive","until":null}
{"seq":199,"at":9800,"type":"departed","letter":"1.p17rywqt3v4d","copy":1,"due":11789,"fate":"arrive","until":null}', 3477270133);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 62, 'instructor:command-536', '{"type":"meeting-prepared","id":"rematch","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","optional":true},{"kind":"end","minutes":null,"id":"end"}]}', 1315178);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 63, 'instructor:command-537', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true},"s5":{"participation":50,"understanding":0,"ungraded":true},"s4":{"participation":50,"understanding":0,"ungraded":true},"s2":{"participation":100,"understanding":0,"ungraded":true},"s3":{"participation":0,"understanding":0,"ungraded":true},"s6":{"participation":0,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null,"id":"arrive"},{"kind":"battles","minutes":null,"id":"battles","optional":true},{"kind":"end","minutes":null,"id":"end"}],"prepared":"rematch"}', 2709816128);
INSERT INTO three_armies.log VALUES ('room/NBV38B', 43, '', '{"type":"left","member":"m2"}
{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 1089071652);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 64, '', '{"type":"arrived","student":"s1","token":"t_ZaxwtIB8Im-OEU3RGFP2NYAH1RdwqC8lhk3x1N8_Y"}', 2053374354);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 65, '', '{"type":"arrived","student":"s2","token":"f3JWnoWlS5KR3FG2r-plQzDcliss01m_V00uvg4eTLI"}', 143057378);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 66, '', '{"type":"arrived","student":"s3","token":"QvLz3eH6NIVzhbqYGG42Y1Sy_LKs1I6nXki4hgwKd5Y"}', 4174387677);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 67, '', '{"type":"arrived","student":"s4","token":"_NyBFL3uLkfYczy1xXxAPSncBEuety3Dx_VuWjnDhSQ"}', 4021057306);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 68, '', '{"type":"arrived","student":"s5","token":"toHptUPh_QAGmC8OYHkwyMUKj59pOS39lUBOpQWzmcw"}', 28559281);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 69, '', '{"type":"arrived","student":"s6","token":"248laxP33CMtWDg8BXub4FBFBZkRMoarO8HoaPc8hlg"}', 3059735689);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 70, 'instructor:command-538', '{"type":"counting-begun"}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"FGDBKVCCXGXBZZPHVCCD","at":1767604041500}', 2914639422);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 73, '', '{"type":"roomed","room":"YQPK4R"}
{"type":"placed","student":"s1","place":{"room":"YQPK4R","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"YQPK4R","seat":"A2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"YQPK4R","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"YQPK4R","seat":"A1","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"YQPK4R","seat":"P2","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"YQPK4R","seat":"A3","role":"player"}}', 3485847452);
INSERT INTO three_armies.log VALUES ('room/YQPK4R', 0, '', '{"type":"opened","code":"YQPK4R","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"D9AA97"}
{"type":"joined","member":"m1","token":"un5FOSMdYBet00Nrr_oU-W3g4ipbByvkig292HxMFUI"}', 2939908408);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 80, '', '{"type":"enrolled","room":"YQPK4R","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4","m6":"s5","m7":"s6"}}
{"type":"battle-set","room":"YQPK4R","number":1,"after":null,"step":"battles","earlier":0}', 831959348);
INSERT INTO three_armies.log VALUES ('room/YQPK4R', 2, '', '{"type":"joined","member":"m2","token":"t_ZaxwtIB8Im-OEU3RGFP2NYAH1RdwqC8lhk3x1N8_Y"}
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
{"type":"sat","member":"m7","seat":"A3"}', 1640378254);
INSERT INTO three_armies.log VALUES ('room/YQPK4R', 14, 'm1:GnwGzHcfU7O7-start', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true}}
{"type":"in-series","number":1}
{"type":"begun","session":"khcCSYRag1s0"}', 3014853607);
INSERT INTO three_armies.log VALUES ('session/khcCSYRag1s0', 0, '', '{"format":"three-armies.record/1","id":"khcCSYRag1s0","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"cunning":true,"ambush":{"opening":"later-report","few":["A2"],"many":["A1","A3"],"officers":["P1","P2","P3"]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m6","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 3046286571);
INSERT INTO three_armies.log VALUES ('class/D9AA97', 82, '', '{"type":"played","room":"YQPK4R","session":"khcCSYRag1s0","at":1767604041500,"scope":{"meeting":2}}', 320812187);
INSERT INTO three_armies.log VALUES ('session/pXsGXf4cFAVX', 200, '', '{"seq":200,"at":10939,"type":"delivered","letter":"1.5jcmwswhcbyf","copy":1}', 3718164500);
INSERT INTO three_armies.log VALUES ('session/khcCSYRag1s0', 7, 'm2:command-539', '{"seq":7,"at":800,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":8,"at":800,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":800,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":10,"at":800,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":2477,"fate":"arrive","until":null}
{"seq":11,"at":800,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1880,"fate":"arrive","until":null}
{"seq":12,"at":800,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1947,"fate":"arrive","until":null}', 56863386);
INSERT INTO three_armies.names VALUES ('room/D2WESB', 'm1', 'Gil', DEFAULT, 1727332007);
INSERT INTO three_armies.names VALUES ('room/D2WESB', 'm2', 'Hua', DEFAULT, 2999902890);
INSERT INTO three_armies.names VALUES ('room/D2WESB', 'm3', 'Ida', DEFAULT, 3719660093);
INSERT INTO three_armies.names VALUES ('room/D2WESB', 'm4', 'Jon', DEFAULT, 513287214);
INSERT INTO three_armies.names VALUES ('room/JF9ZMN', 'm1', 'Kit', DEFAULT, 1182974553);
INSERT INTO three_armies.names VALUES ('room/BPKC9S', 'm1', 'Ari', DEFAULT, 252152974);
INSERT INTO three_armies.names VALUES ('room/BPKC9S', 'm2', 'Bea', DEFAULT, 1102660771);
INSERT INTO three_armies.names VALUES ('room/BPKC9S', 'm3', 'Col', DEFAULT, 4182086419);
INSERT INTO three_armies.names VALUES ('room/BPKC9S', 'm4', 'Dot', DEFAULT, 1564918224);
INSERT INTO three_armies.names VALUES ('room/BPKC9S', 'm5', 'Eno', DEFAULT, 4070210298);
INSERT INTO three_armies.names VALUES ('room/BPKC9S', 'm6', 'Fay', DEFAULT, 3291486189);
INSERT INTO three_armies.names VALUES ('room/ZA4X3D', 'm1', 'Bea', DEFAULT, 778339537);
INSERT INTO three_armies.names VALUES ('room/VSQKQ2', 'm2', 'Lea', DEFAULT, 3966969911);
INSERT INTO three_armies.names VALUES ('room/VSQKQ2', 'm3', 'Moe', DEFAULT, 760432419);
INSERT INTO three_armies.names VALUES ('room/VSQKQ2', 'm4', 'Noa', DEFAULT, 2589516147);
INSERT INTO three_armies.names VALUES ('room/VSQKQ2', 'm5', 'Oli', DEFAULT, 2198632709);
INSERT INTO three_armies.names VALUES ('room/VSQKQ2', 'm6', 'Pam', DEFAULT, 1628790220);
INSERT INTO three_armies.names VALUES ('room/VSQKQ2', 'm7', 'Quy', DEFAULT, 1774394723);
INSERT INTO three_armies.names VALUES ('room/YQPK4R', 'm2', 'Mae', DEFAULT, 1114288935);
INSERT INTO three_armies.names VALUES ('room/YQPK4R', 'm3', 'Nils', DEFAULT, 3095299689);
INSERT INTO three_armies.names VALUES ('room/YQPK4R', 'm4', 'Omar', DEFAULT, 3630643123);
INSERT INTO three_armies.names VALUES ('album/WWN4K2', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603761300}', DEFAULT, 1309344845);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'WWN4K2', 'holds', DEFAULT, 2324710443);
INSERT INTO three_armies.names VALUES ('room/YQPK4R', 'm5', 'Pia', DEFAULT, 721424645);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 't1', 'Tam', DEFAULT, 3332405378);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 't2', 'lost', DEFAULT, 3956189417);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 't3', 'revoked', DEFAULT, 2606660282);
INSERT INTO three_armies.names VALUES ('room/YQPK4R', 'm6', 'Rui', DEFAULT, 2273864404);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 's1', 'Lea', DEFAULT, 2756326365);
INSERT INTO three_armies.names VALUES ('room/YQPK4R', 'm7', 'Sol', DEFAULT, 2070750983);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 's2', 'Ros', DEFAULT, 4228144821);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 's3', 'Sid', DEFAULT, 355417971);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 'p1', 'Lea', DEFAULT, 584991091);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'records', '8', DEFAULT, 1508251822);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Lea","id":"300","email":"lea@example.org","username":null,"section":"A"},"line":0,"link":"voK_UumdDel0E6BUv9g8VQXAR0zZglyx","history":{"homework_3":[{"by":"owner","at":1767603768100,"action":"restart"}],"upload_1":[{"by":"owner","at":1767603768200,"uploaded":87.5}]},"uploaded":{"upload_1":87.5}}', DEFAULT, 2340596814);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'record r8', '{"id":"r8","pseudonyms":["s3"],"entry":{"name":"Sid","id":"307","email":"sid@example.org","username":null,"section":"B"},"line":7,"link":"rIwBar3s26GPw8ztns8DlSAZZahygAVC"}', DEFAULT, 636338227);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'record r2', '{"id":"r2","pseudonyms":["s4"],"entry":{"name":"Moe","id":"301","email":"moe@example.org","username":null,"section":"A"},"line":1,"link":"vKiW0xHYrbInm1ZhT0QHcHtdO313oUcb","history":{"upload_1":[{"by":"owner","at":1767603768200,"excused":true}]},"adjustments":{"upload_1":{"excused":true}}}', DEFAULT, 2417727500);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'record r7', '{"id":"r7","pseudonyms":["s2"],"entry":{"name":"Ros","id":"306","email":"ros@example.org","username":null,"section":"B"},"line":6,"link":"diyVMjLFQ4O4ONOur8pF34fmekFmt7PT","uploaded":{"upload_1":55},"history":{"upload_1":[{"by":"owner","at":1767603768200,"uploaded":40},{"by":"owner","at":1767603768500,"uploaded":55}],"meeting_1":[{"by":"t1","at":1767603768900,"understanding":72.5}]},"adjustments":{"meeting_1":{"understanding":72.5}}}', DEFAULT, 2607701648);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 's4', 'Moe', DEFAULT, 2431318537);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'record r3', '{"id":"r3","pseudonyms":["s5"],"entry":{"name":"Noa","id":"302","email":"noa@example.org","username":null,"section":"A"},"line":2,"link":"lXK0vY6syQNZttjvjl59xaX6IEwR0Sec"}', DEFAULT, 1393188291);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 's5', 'Noa', DEFAULT, 2829167097);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'record r4', '{"id":"r4","pseudonyms":["s6"],"entry":{"name":"Oli","id":"303","email":"oli@example.org","username":null,"section":"A"},"line":3,"link":"fBbow94_F7MbQVq2xIoCQ4B2fAZs14tQ"}', DEFAULT, 2829815513);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 's6', 'Oli', DEFAULT, 3409273583);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'record r5', '{"id":"r5","pseudonyms":["s7"],"entry":{"name":"Pam","id":"304","email":"pam@example.org","username":null,"section":"A"},"line":4,"link":"qzZGu-tCKkf_dFygzWNopwrZ2_oNvQoK"}', DEFAULT, 2002586449);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 's7', 'Pam', DEFAULT, 1407980870);
INSERT INTO three_armies.names VALUES ('roster/WWN4K2', 'record r6', '{"id":"r6","pseudonyms":["s8"],"entry":{"name":"Quy","id":"305","email":"quy@example.org","username":null,"section":"A"},"line":5,"link":"e2HKW5X-EoNJTt3hqOB6dnpv8bnidnj6"}', DEFAULT, 1528093347);
INSERT INTO three_armies.names VALUES ('class/WWN4K2', 's8', 'Quy', DEFAULT, 3825920904);
INSERT INTO three_armies.names VALUES ('snapshot/WWN4K2', 'head', '{"version":"6 code link passphrase settings locked rehearsal listedOnly linksOnly meeting term students absent left deleted arrived rooms members round played expired missions lessons assignments attempts attemptRooms unscored worksheets earlierWork quizzes warmUp people portfolio shelves marking keepDays discussions plan","length":106,"sizes":[7933,1319]}', DEFAULT, 2145354514);
INSERT INTO three_armies.names VALUES ('snapshot/WWN4K2', '106/0/0', '{"$":"parent","of":{"length":106,"size":12791,"last":"{\"type\":\"played\",\"room\":\"A2CPAQ\",\"session\":\"GnB7cyymvsnr\",\"at\":1767603770600,\"scope\":{\"meeting\":3}}","state":{"$":"parent","of":{"code":"WWN4K2","link":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"},"locked":false,"rehearsal":null,"listedOnly":false,"linksOnly":false,"meeting":3,"term":{"ended":[{"protocol":"raft","began":1767603763800,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true}}},{"protocol":"raft","began":1767603764800,"marks":{"s2":{"participation":100,"understanding":0,"ungraded":true}},"unmarked":["s3"]}],"began":1767603770600,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":8,"2":8},"ticketQuestions":{},"counted":{"1":{},"2":{},"3":{}}},"students":{"$":"map","entries":[["s1",{"token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI","place":{"room":"A2CPAQ","seat":"P1","role":"player"}}],["s4",{"token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro","place":{"room":"A2CPAQ","seat":"P2","role":"player"}}],["s5",{"token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU","place":{"room":"A2CPAQ","seat":"P3","role":"player"}}],["s6",{"token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y","place":{"room":"A2CPAQ","seat":"A1","role":"player"}}],["s7",{"token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE","place":{"room":"A2CPAQ","seat":"A2","role":"player"}}],["s8",{"token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg","place":{"room":"A2CPAQ","seat":"A3","role":"player"}}]]},"absent":{"$":"map","entries":[["s2","b_nYAdWwtV493HikRKnJzAR4JK_KJ_XOa56GJrrocJI"],["s3","OjFWgQhQ186rq_N_YThpdk8F0lUnz5n-AomDmROgfJo"]]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":8,"rooms":["A2CPAQ"],"members":{"$":"map","entries":[["A2CPAQ",{"$":"map","entries":[["m2","s1"],["m3","s4"],["m4","s5"],["m5","s6"],["m6","s7"],["m7","s8"]]}]]},"round":3,"played":[{"round":3,"room":"A2CPAQ","session":"GnB7cyymvsnr","at":1767603770600,"lesson":null,"gone":false,"roomNumber":1,"night":1}],"expired":{"$":"map","entries":[]},"missions":{"$":"map","entries":[["A2CPAQ",{"type":"mission-set","room":"A2CPAQ","number":1,"after":null,"campaign":true,"road":"JQCRX","clock":"relaxed"}]]},"lessons":{"$":"map","entries":[]},"assignments":[{"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":null,"until":1767643200000,"open":true,"gone":false,"required":true,"deadlines":[{"section":"B","until":1769904000000}]},{"task":{"kind":"own","count":1,"sealed":true},"questions":[{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"a","explanation":{"text":"","misconceptions":{}},"alsoRight":["b"],"corrections":1}],"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"task":{"kind":"course","items":["one-general"],"concepts":[]},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true,"restarted":["p1"]}],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[[3,{"$":"map","entries":[]}]]},"unscored":{"$":"map","entries":[["888HGX",3]]},"worksheets":{"$":"map","entries":[[1,{"$":"map","entries":[["p1",{"assignment":1,"person":"p1","at":1767603766500,"tokens":["G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20"],"solved":["two-leaders","raft-workshop"]}]]}],[2,{"$":"map","entries":[["p1",{"assignment":2,"person":"p1","at":1767603766700,"tokens":["G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20"],"solved":[]}]]}],[3,{"$":"map","entries":[]}]]},"earlierWork":{"$":"map","entries":[]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"voting","seed":"a1a0dc09996d4d0e1337"}]],["ticket-2-s2",[{"concept":"voting","seed":"69a6871ff2cb40adc3af"}]],["homework-1-p1",[{"concept":"voting","seed":"a1f11eb9e09303912edb"}]],["homework-2-p1",[{"own":0}]]]},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"people":1,"portfolio":{"$":"line","line":1,"size":5},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["0thsSCa86RPN",{"scope":{"assignment":3},"marked":false}],["GnB7cyymvsnr",{"scope":{"meeting":3},"marked":false}]]},"gradeBy":"understanding","leftOut":[],"changes":21,"uploads":[{"id":"upload_1","title":"实验 1","weight":3,"missingIsZero":true,"outOf":40},{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40,"gone":true}]}},"keepDays":null,"discussions":[],"plan":{"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"at":1,"slide":0,"beat":0,"since":1767603770600,"round":3,"held":null,"finished":["0"],"previous":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ"},"sections":{"$":"parent","of":{"added":["夜班"],"renamed":{"$":"map","entries":[["C","夜班"]]},"moved":{"$":"map","entries":[["r8","夜班"]]},"changes":3}},"team":[{"id":"t1","role":"marker","sections":["B"],"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false},{"id":"t2","role":"co-instructor","sections":null,"link":"jetECYVfgzM_z7qU5pV-DV731rlSTy89zGOMuLVpmJ4","revoked":false},{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":true},{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":true}],"sittings":[{"meeting":1,"section":"A"},{"meeting":1,"section":"B"},{"meeting":2,"section":"A"}],"namedWarmUps":{"$":"map","entries":[]},"plans":{"$":"map","entries":[[1,[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}]]]},"tallies":{"$":"map","entries":[]},"keyCorrections":[{"by":"owner","at":1767603767900,"column":"homework_2"}]}},"commands":["instructor:command-58","instructor:command-59","instructor:command-60","instructor:command-61","instructor:command-62","instructor:command-63","instructor:command-64","s1:command-65","instructor:command-66","s1:command-67","s1:command-68","instructor:command-69","instructor:command-70","instructor:command-71","s2:command-72","instructor:command-73","s2:command-74","s2:command-75","instructor:command-76","instructor:command-77","instructor:command-78","instructor:command-79","instructor:command-80","instructor:command-81","instructor:command-82","instructor:command-83","instructor:command-84","instructor:command-85"],"homework":[{"assignment":1,"title":null,"until":1767643200000,"open":true,"deadlines":[{"section":"B","until":1769904000000}],"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"attempts":1,"scored":1,"done":3},{"assignment":2,"title":null,"until":null,"open":true,"task":{"kind":"own","count":1,"sealed":true},"attempts":1,"scored":1,"done":1},{"assignment":3,"title":null,"until":null,"open":true,"task":{"kind":"course","items":["one-general"],"concepts":[]},"attempts":0,"scored":0,"done":0}],"people":{"$":"set","values":["p1"]}}}', DEFAULT, 2203246868);
INSERT INTO three_armies.names VALUES ('roster/PSJFKP', 'record r5', '{"id":"r5","pseudonyms":["s1"],"apart":true,"link":"CnILj3uDMeNKO8r-ujeeqDZTecM6ut10","account":{"person":"vBiXcg9jV_afpERVnYAV0j1Pa-ILk93fh4uf6oFkLiE","label":"guest@example.edu"}}', DEFAULT, 2362011440);
INSERT INTO three_armies.names VALUES ('roster/PSJFKP', 'waiting bUszKhs67igYkM7E28mVjjLXIcMHCWjZPLyI6O8I_w0', '{"person":"bUszKhs67igYkM7E28mVjjLXIcMHCWjZPLyI6O8I_w0","name":"Dua","label":"d.lee@example.edu","identifiers":[{"value":"d.lee@example.edu"}]}', DEFAULT, 830978224);
INSERT INTO three_armies.names VALUES ('room/4JSFNH', 'm1', 'Gwen', DEFAULT, 547657024);
INSERT INTO three_armies.names VALUES ('room/4JSFNH', 'm2', 'Hugo', DEFAULT, 3102110146);
INSERT INTO three_armies.names VALUES ('room/4JSFNH', 'm3', 'Iris', DEFAULT, 1154196038);
INSERT INTO three_armies.names VALUES ('room/4JSFNH', 'm4', 'Jude', DEFAULT, 256827529);
INSERT INTO three_armies.names VALUES ('room/4JSFNH', 'm5', 'Kofi', DEFAULT, 1453284422);
INSERT INTO three_armies.names VALUES ('room/4JSFNH', 'm6', 'Lena', DEFAULT, 2252968381);
INSERT INTO three_armies.names VALUES ('album/D9AA97', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603869400}', DEFAULT, 1309277580);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'D9AA97', 'holds', DEFAULT, 80126532);
INSERT INTO three_armies.names VALUES ('roster/D9AA97', 'records', '6', DEFAULT, 2526358043);
INSERT INTO three_armies.names VALUES ('roster/D9AA97', 'record r1', '{"id":"r1","pseudonyms":["s1"],"entry":{"name":"Mae","id":"500","email":"mae@example.org","username":null},"line":0}', DEFAULT, 1511168685);
INSERT INTO three_armies.names VALUES ('roster/D9AA97', 'record r3', '{"id":"r3","pseudonyms":["s3"],"entry":{"name":"Omar","id":"502","email":"omar@example.org","username":null},"line":2}', DEFAULT, 244893822);
INSERT INTO three_armies.names VALUES ('roster/D9AA97', 'record r4', '{"id":"r4","pseudonyms":["s4"],"entry":{"name":"Pia","id":"503","email":"pia@example.org","username":null},"line":3}', DEFAULT, 3616669333);
INSERT INTO three_armies.names VALUES ('roster/D9AA97', 'record r5', '{"id":"r5","pseudonyms":["s5"],"entry":{"name":"Rui","id":"504","email":"rui@example.org","username":null},"line":4}', DEFAULT, 241615628);
INSERT INTO three_armies.names VALUES ('roster/D9AA97', 'record r6', '{"id":"r6","pseudonyms":["s6"],"entry":{"name":"Sol","id":"505","email":"sol@example.org","username":null},"line":5}', DEFAULT, 2112034845);
INSERT INTO three_armies.names VALUES ('snapshot/WWN4K2', '106/1/0', '[["meeting 1",{"$":"map","entries":[["s1",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"current-term-refused","source":{"kind":"question","topic":"voting","seed":"a1a0dc09996d4d0e1337","option":"reply-stale"},"ticket":true}],"activities":{"warm-up two-leaders":true,"ticket":true},"solutions":{"warm-up two-leaders":["tA","vAB1","oA","tC","vCA1","oC"]}}]]}],["meeting 2",{"$":"map","entries":[["s2",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"69a6871ff2cb40adc3af","option":"reply-granted"},"ticket":true}],"activities":{"warm-up two-leaders":true,"ticket":true},"solutions":{"warm-up two-leaders":["tA","vAB1","oA","tC","vCA1","oC"]}}]]}],["assignment 1",{"$":"map","entries":[["p1",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"a1f11eb9e09303912edb","option":"reply-granted"}}],"activities":{"homework":true,"homework end":true}}]]}],["assignment 2",{"$":"map","entries":[["p1",{"evidence":[{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":0,"option":"a"}}],"activities":{"homework":true,"homework end":true}}]]}],["assignment 3",{"$":"map","entries":[]}]]', DEFAULT, 2245183592);
INSERT INTO three_armies.names VALUES ('album/S4B8MR', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603793100}', DEFAULT, 1797194231);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'S4B8MR', 'holds', DEFAULT, 4050770325);
INSERT INTO three_armies.names VALUES ('ties/PSJFKP', 'VfqoH6J73h7S-fMgey-YeH2UhgSMUUF2yKLHID9Q3zM', '{"person":"bmjl3_NuuH5_8k5TxhBVWWRkr2Y0DfSSa9D8J3yy4OQ","label":"owner@staff.example.edu","salt":"dNpefildw4ak86PVDnFOqfFvm33yFWE3","link":"VfqoH6J73h7S-fMgey-YeH2UhgSMUUF2yKLHID9Q3zM"}', DEFAULT, 775812980);
INSERT INTO three_armies.names VALUES ('class/S4B8MR', 's1', 'Cam Young', DEFAULT, 472393116);
INSERT INTO three_armies.names VALUES ('person/bmjl3_NuuH5_8k5TxhBVWWRkr2Y0DfSSa9D8J3yy4OQ', 'PSJFKP', 'PSJFKP', DEFAULT, 1245183084);
INSERT INTO three_armies.names VALUES ('class/S4B8MR', 's2', 'Dev Adler', DEFAULT, 444012039);
INSERT INTO three_armies.names VALUES ('roster/S4B8MR', 'records', '3', DEFAULT, 1189132597);
INSERT INTO three_armies.names VALUES ('roster/S4B8MR', 'record r1', '{"id":"r1","pseudonyms":["s1"],"entry":{"name":"Cam Young","family":"Young","id":"400","email":"400@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"line":0,"uploaded":{"upload_1":68},"points":{"upload_1":17},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":85},{"by":"owner","at":1767603796800,"uploaded":68}]}}', DEFAULT, 3496625267);
INSERT INTO three_armies.names VALUES ('roster/S4B8MR', 'record r2', '{"id":"r2","pseudonyms":["s2"],"entry":{"name":"Dev Adler","family":"Adler","id":"401","email":"401@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"uploaded":{"upload_1":104},"points":{"upload_1":26},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":130},{"by":"owner","at":1767603796800,"uploaded":104}]}}', DEFAULT, 1362143471);
INSERT INTO three_armies.names VALUES ('roster/S4B8MR', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Ela Moss","family":"Moss","id":"402","email":"402@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"line":1,"uploaded":{"upload_1":50},"points":{"upload_1":null},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":50}]}}', DEFAULT, 994686609);
INSERT INTO three_armies.names VALUES ('album/Q7WW3P', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603798700}', DEFAULT, 3630337081);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'Q7WW3P', 'holds', DEFAULT, 3903895385);
INSERT INTO three_armies.names VALUES ('room/S7K8QB', 'm1', 'Xia', DEFAULT, 3611672935);
INSERT INTO three_armies.names VALUES ('room/S7K8QB', 'm2', 'Yul', DEFAULT, 165802080);
INSERT INTO three_armies.names VALUES ('room/S7K8QB', 'm3', 'Zed', DEFAULT, 1927216618);
INSERT INTO three_armies.names VALUES ('room/S7K8QB', 'm4', 'Ash', DEFAULT, 3315831959);
INSERT INTO three_armies.names VALUES ('room/S7K8QB', 'm5', 'Bix', DEFAULT, 1461709249);
INSERT INTO three_armies.names VALUES ('room/KEDE3C', 'm1', 'Tia', DEFAULT, 3596222861);
INSERT INTO three_armies.names VALUES ('room/KEDE3C', 'm2', 'Udo', DEFAULT, 3257811488);
INSERT INTO three_armies.names VALUES ('room/KEDE3C', 'm3', 'Val', DEFAULT, 427192374);
INSERT INTO three_armies.names VALUES ('room/KEDE3C', 'm4', 'Wen', DEFAULT, 553017913);
INSERT INTO three_armies.names VALUES ('room/ZX379W', 'm1', 'Udo', DEFAULT, 919735335);
INSERT INTO three_armies.names VALUES ('class/PSJFKP', 't1', 'helper', DEFAULT, 1544377286);
INSERT INTO three_armies.names VALUES ('ties/PSJFKP', 'lBXFAsaauG1Rat1921HfHoPYKYCwt_bR0r4T4rq5EOY', '{"person":"XN6aqkcajw0RNvJ1LNbyUhXianwyANjUMQsobwkymRo","label":"helper@staff.example.edu","salt":"LMPXxqzJKY-T-H7A49-tWTlLgnqz0toO","link":"lBXFAsaauG1Rat1921HfHoPYKYCwt_bR0r4T4rq5EOY"}', DEFAULT, 863412206);
INSERT INTO three_armies.names VALUES ('person/XN6aqkcajw0RNvJ1LNbyUhXianwyANjUMQsobwkymRo', 'PSJFKP', 'PSJFKP', DEFAULT, 2096984207);
INSERT INTO three_armies.names VALUES ('class/PSJFKP', 't2', 'leaver', DEFAULT, 3220484700);
INSERT INTO three_armies.names VALUES ('roster/PSJFKP', 'record r4', '{"id":"r4","pseudonyms":[],"entry":{"name":"Dua","id":"603","email":"dua@example.edu","username":null},"line":3,"link":"luP0Rwt0RAriR9jRIdWZouQoLRJYH5tO"}', DEFAULT, 4193497674);
INSERT INTO three_armies.names VALUES ('class/PSJFKP', 's1', '明 李', DEFAULT, 2586606218);
INSERT INTO three_armies.names VALUES ('roster/PSJFKP', 'records', '5', DEFAULT, 2607714344);
INSERT INTO three_armies.names VALUES ('roster/PSJFKP', 'record r1', '{"id":"r1","pseudonyms":[],"entry":{"name":"Ana","id":"600","email":"ana@example.edu","username":null},"line":0,"link":"qcx-NuREtZd6cm9zauETRwXN4pc0xgYT","account":{"person":"EPgtq0MSbJU3kLjsjfZvyOFPwJ-JZoXR7PNkT2L6Myg","label":"Ana@example.edu"}}', DEFAULT, 2313811146);
INSERT INTO three_armies.names VALUES ('roster/PSJFKP', 'record r2', '{"id":"r2","pseudonyms":[],"entry":{"name":"Ben","id":"601","email":"ben@example.edu","username":null},"line":1,"link":"ajF4eq_S4f9luO1S8qZYfjfxiv5Ugzzl","account":{"person":"zDUQXPlsw-CxPFi6GiVo0Q8BOBgcgXfKQl0Y1psArEo","label":"601"}}', DEFAULT, 2651694583);
INSERT INTO three_armies.names VALUES ('roster/PSJFKP', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Cho","id":"602","email":"cho@example.edu","username":null},"line":2,"link":"58_Jj0_KtHYsY0ZV1E4NK86aTvq2uvU5","account":{"person":"TuxecAPytVxmSsT4xTZ6B9Hpcl4WUF4GIJvcsjEHD5k","label":"cho@example.edu"}}', DEFAULT, 225795354);
INSERT INTO three_armies.names VALUES ('class/D9AA97', 's1', 'Mae', DEFAULT, 453669592);
INSERT INTO three_armies.names VALUES ('class/D9AA97', 's2', 'Nils', DEFAULT, 3639453742);
INSERT INTO three_armies.names VALUES ('class/D9AA97', 's3', 'Omar', DEFAULT, 1856895721);
INSERT INTO three_armies.names VALUES ('class/D9AA97', 's4', 'Pia', DEFAULT, 144737178);
INSERT INTO three_armies.names VALUES ('class/D9AA97', 's5', 'Rui', DEFAULT, 3739790123);
INSERT INTO three_armies.names VALUES ('class/D9AA97', 's6', 'Sol', DEFAULT, 1489876376);
INSERT INTO three_armies.names VALUES ('roster/D9AA97', 'record r2', '{"id":"r2","pseudonyms":["s2"],"entry":{"name":"Nils","id":"501","email":"nils@example.org","username":null},"line":1,"history":{"meeting_1":[{"by":"owner","at":1767603931800,"action":"excuse"}]}}', DEFAULT, 66661647);
INSERT INTO three_armies.names VALUES ('room/2VE8XW', 'm1', 'Ms Wu', DEFAULT, 508839151);
INSERT INTO three_armies.names VALUES ('room/2VE8XW', 'm2', '李明', DEFAULT, 14746311);
INSERT INTO three_armies.names VALUES ('room/2VE8XW', 'm3', 'Bo', DEFAULT, 2733875117);
INSERT INTO three_armies.names VALUES ('room/2VE8XW', 'm4', 'Cy', DEFAULT, 3538625284);
INSERT INTO three_armies.names VALUES ('room/2VE8XW', 'm5', 'Mei', DEFAULT, 811221164);
INSERT INTO three_armies.names VALUES ('room/HM9CH2', 'm1', 'Ada', DEFAULT, 3900418014);
INSERT INTO three_armies.names VALUES ('room/DRHZYN', 'm1', 'Dee', DEFAULT, 2963517159);
INSERT INTO three_armies.names VALUES ('room/DRHZYN', 'm2', 'Eli', DEFAULT, 783632738);
INSERT INTO three_armies.names VALUES ('class/QA7GBF', 's1', 'Ada', DEFAULT, 3940646354);
INSERT INTO three_armies.names VALUES ('class/QA7GBF', 's2', '王本', DEFAULT, 155705350);
INSERT INTO three_armies.names VALUES ('room/3NNZVY', 'm2', 'Ada', DEFAULT, 1616446597);
INSERT INTO three_armies.names VALUES ('room/3NNZVY', 'm4', '王本', DEFAULT, 320024540);
INSERT INTO three_armies.names VALUES ('roster/CTTZ3C', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Uma","id":null,"email":"u1@example.org","username":"u1"},"line":0}', DEFAULT, 2368256769);
INSERT INTO three_armies.names VALUES ('class/QA7GBF', 'p1', 'Ada', DEFAULT, 1819611004);
INSERT INTO three_armies.names VALUES ('room/2BN2GZ', 'm2', 'Ada', DEFAULT, 1338082772);
INSERT INTO three_armies.names VALUES ('class/QA7GBF', 'p2', '王本', DEFAULT, 818601155);
INSERT INTO three_armies.names VALUES ('room/MGJ8CY', 'm2', '王本', DEFAULT, 3209825892);
INSERT INTO three_armies.names VALUES ('room/8654ZF', 'm2', 'Eve', DEFAULT, 2361680349);
INSERT INTO three_armies.names VALUES ('roster/KJKRXF', 'record rs1', '{"id":"rs1","pseudonyms":["s1"]}', DEFAULT, 1099262271);
INSERT INTO three_armies.names VALUES ('class/KJKRXF', 's1', 'Gus', DEFAULT, 3180819901);
INSERT INTO three_armies.names VALUES ('room/RM3PF9', 'm1', 'Ivy', DEFAULT, 3090578356);
INSERT INTO three_armies.names VALUES ('roster/QA7GBF', 'records', '3', DEFAULT, 1802020048);
INSERT INTO three_armies.names VALUES ('roster/QA7GBF', 'record rs1', '{"id":"rs1","pseudonyms":["s1","p1"],"entry":{"name":"Ada","id":"1000","email":"s0@example.org","username":null},"line":0}', DEFAULT, 2836748678);
INSERT INTO three_armies.names VALUES ('roster/QA7GBF', 'record rs2', '{"id":"rs2","pseudonyms":["s2","p2"],"entry":{"name":"王本","id":"1001","email":"s1@example.org","username":null},"line":1}', DEFAULT, 3878902276);
INSERT INTO three_armies.names VALUES ('roster/QA7GBF', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Zoe","id":"1002","email":"s2@example.org","username":null},"line":2}', DEFAULT, 2166381847);
INSERT INTO three_armies.names VALUES ('roster/RTGTQR', 'record rs1', '{"id":"rs1","pseudonyms":["s1"]}', DEFAULT, 1013115628);
INSERT INTO three_armies.names VALUES ('class/RTGTQR', 's1', 'Max', DEFAULT, 2358314860);
INSERT INTO three_armies.names VALUES ('room/7ZS4C4', 'm2', 'Max', DEFAULT, 3087864362);
INSERT INTO three_armies.names VALUES ('room/K7SF8M', 'm1', 'Nia', DEFAULT, 4106215140);
INSERT INTO three_armies.names VALUES ('room/K7SF8M', 'm2', 'Oz', DEFAULT, 3943766560);
INSERT INTO three_armies.names VALUES ('room/K7SF8M', 'm3', 'Nia (2)', DEFAULT, 832293318);
INSERT INTO three_armies.names VALUES ('room/K7SF8M', 'm4', 'Ray', DEFAULT, 4074117598);
INSERT INTO three_armies.names VALUES ('room/W838YY', 'm1', 'Sam', DEFAULT, 1991909777);
INSERT INTO three_armies.names VALUES ('room/FTSAHC', 'm1', 'Tao', DEFAULT, 3581561685);
INSERT INTO three_armies.names VALUES ('roster/CTTZ3C', 'records', '2', DEFAULT, 3340936176);
INSERT INTO three_armies.names VALUES ('class/CTTZ3C', 's1', 'Uma', DEFAULT, 3568461785);
INSERT INTO three_armies.names VALUES ('roster/CTTZ3C', 'record rs2', '{"id":"rs2","pseudonyms":["s2"],"into":"r2","rank":1}', DEFAULT, 2379578245);
INSERT INTO three_armies.names VALUES ('class/CTTZ3C', 's2', 'Uma (2)', DEFAULT, 1626236643);
INSERT INTO three_armies.names VALUES ('room/G92CJR', 'm3', 'Uma (2)', DEFAULT, 2701891130);
INSERT INTO three_armies.names VALUES ('room/G92CJR', 'm4', 'Uma', DEFAULT, 930543756);
INSERT INTO three_armies.names VALUES ('snapshot/CTTZ3C', 'head', '{"version":"6 code link passphrase settings locked rehearsal listedOnly linksOnly meeting term students absent left deleted arrived rooms members round played expired missions lessons assignments attempts attemptRooms unscored worksheets earlierWork quizzes warmUp people portfolio shelves marking keepDays discussions plan","length":85,"sizes":[15878,1134,2277]}', DEFAULT, 1041333670);
INSERT INTO three_armies.names VALUES ('snapshot/CTTZ3C', '85/0/0', '{"$":"parent","of":{"length":85,"size":17426,"last":"{\"type\":\"assigned\",\"assignment\":4,\"lesson\":{\"format\":\"three-armies.lesson/2\",\"armies\":3,\"level\":\"coached\",\"valley\":{\"walk\":[700,1000],\"capture\":0,\"delay\":0,\"hiding\":[10000,30000],\"copy\":0,\"ownCampAtOnce\":true,\"script\":[]},\"pace\":[600,1200],\"dawn\":30000,\"night\":null,\"acceptRule\":\"textbook\",\"tent\":\"separate\",\"wishes\":[\"06:00\",\"07:00\",\"08:00\"],\"id\":\"one-general\",\"title\":{\"en\":\"One general\",\"zh\":\"一个将军\"},\"minutes\":3,\"idea\":{\"en\":\"A general who promises a number must refuse every lower one.\",\"zh\":\"将军承诺了一个编号，从此就要拒绝更小的编号。\"},\"before\":[{\"en\":\"Now play by the rules yourself. You are general 2.\",\"zh\":\"现在轮到你亲手执行规则。你是将军2。\"},{\"en\":\"You see only your own letters, and remember only what you write in your notebook.\",\"zh\":\"你只看得到送到手里的信，只记得住写进记录本的事。\"},{\"en\":\"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.\",\"zh\":\"询问信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。\"}],\"after\":[{\"en\":\"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.\",\"zh\":\"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。\"},{\"en\":\"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.\",\"zh\":\"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。\"}],\"seats\":[\"A2\"],\"scene\":{\"officers\":[\"P1\",\"P2\"],\"steps\":[{\"do\":\"prepare\",\"by\":\"P1\",\"reach\":[\"A1\",\"A2\"],\"say\":{\"A2\":{\"en\":\"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.\",\"zh\":\"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。\"}}},{\"do\":\"prepare\",\"by\":\"P2\",\"reach\":[\"A2\",\"A3\"],\"say\":{\"A2\":{\"en\":\"Another officer is writing. You may always promise a higher number.\",\"zh\":\"另一个参谋也来信了。更大的编号总是可以承诺的。\"}}},{\"do\":\"accept\",\"by\":\"P1\",\"reach\":[\"A1\",\"A2\"],\"say\":{\"A2\":{\"en\":\"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.\",\"zh\":\"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。\"}}},{\"do\":\"accept\",\"by\":\"P2\",\"reach\":[\"A2\",\"A3\"]},{\"do\":\"announce\",\"by\":\"P2\",\"say\":{\"A2\":{\"en\":\"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.\",\"zh\":\"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。\"}}},{\"do\":\"ask\",\"topic\":\"promising\"}]},\"decisions\":[{\"by\":\"A2\",\"act\":\"answer-accept\"}],\"goals\":[{\"kind\":\"consensus\"},{\"kind\":\"clean\"},{\"kind\":\"decide\"},{\"kind\":\"answer\"}],\"cards\":[{\"cites\":\"duty\",\"text\":{\"en\":\"A promise rules out lower numbers, but not higher ones.\",\"zh\":\"承诺只挡住更小的编号，不挡更大的。\"}},{\"cites\":\"G2\",\"text\":{\"en\":\"Write the number down before you promise it. Anything you don’t write down, you forget.\",\"zh\":\"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。\"}},{\"cites\":\"G3\",\"text\":{\"en\":\"A general who has promised number 2 accepts nothing new under number 1.\",\"zh\":\"承诺了编号 2，就不再接受编号 1 的新提议。\"}}],\"expect\":{\"outcome\":[\"consensus\"]}},\"own\":false,\"title\":null,\"until\":null,\"required\":true}","state":{"$":"parent","of":{"code":"CTTZ3C","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"QHlzDotEJaRX9AO4-CMwsg.pdm0Lmt409lQgfK4ucBTvo48d3wJAx3iUJo4dwM482U","settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"},"locked":false,"rehearsal":null,"listedOnly":false,"linksOnly":false,"meeting":2,"term":{"ended":[{"began":1767603973600,"marks":{"s1":{"participation":100,"understanding":0,"incomplete":true},"s2":{"participation":75,"understanding":0,"incomplete":true}}}],"began":1767603981500,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":5},"ticketQuestions":{}},"students":{"$":"map","entries":[["s1",{"token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ","place":{"room":"G92CJR","seat":"P1","role":"player"}}],["s2",{"token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE","place":{"room":"G92CJR","seat":"A1","role":"player"}}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":2,"rooms":["G92CJR"],"members":{"$":"map","entries":[["52ZDSS",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s1"]]}],["G92CJR",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s1"]]}]]},"round":2,"played":[{"round":1,"room":"52ZDSS","session":"64XZUXV8_PnD","at":1767603974600,"lesson":null,"gone":false,"roomNumber":1},{"round":2,"room":"G92CJR","session":"nGcOsEyAQOMy","at":1767603981500,"lesson":null,"gone":false,"roomNumber":1}],"expired":{"$":"map","entries":[]},"missions":{"$":"map","entries":[]},"lessons":{"$":"line","line":1,"size":1},"assignments":[{"task":{"kind":"questions","concepts":["choosing"],"count":2},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general who promises a number must refuse every lower one.","zh":"将军承诺了一个编号，从此就要拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own letters, and remember only what you write in your notebook.","zh":"你只看得到送到手里的信，只记得住写进记录本的事。"},{"en":"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.","zh":"询问信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"A promise rules out lower numbers, but not higher ones.","zh":"承诺只挡住更小的编号，不挡更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"open":true,"gone":false,"required":true}],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"earlierWork":{"$":"map","entries":[]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"944776e297a7689b7878"},{"concept":"accepting","seed":"6e36fdf4e9f8e312bc1c"},{"concept":"choosing","seed":"3155b901705a4227e5fa"}]],["ticket-1-s2",[{"concept":"promising","seed":"95ec31cd7db35012cfed"},{"concept":"accepting","seed":"1c9fd29eab0726ed232e"}]]]},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":2,"size":2}],["meeting 2",{"$":"map","entries":[["s2",{"evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"nGcOsEyAQOMy","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"held":{"armies":2,"notebook":{"state":"working"},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}],"activities":{"game nGcOsEyAQOMy":true}}],["s1",{"evidence":[],"activities":{"game nGcOsEyAQOMy":true}}]]}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["64XZUXV8_PnD",{"scope":{"meeting":1},"marked":true}],["nGcOsEyAQOMy",{"scope":{"meeting":2},"marked":true}]]},"gradeBy":"participation","leftOut":[],"changes":20}},"keepDays":null,"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"4","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"64XZUXV8_PnD","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false},"since":1767603976300,"stage":"revealed","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]}}},{"$":"parent","of":{"number":2,"meeting":1,"step":"4","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"64XZUXV8_PnD","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"since":1767603978700,"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]}}}]},"plan":{"steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}],"at":2,"slide":0,"beat":0,"since":1767603982500,"round":2,"held":null,"finished":["0","1"],"previous":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]},"plans":{"$":"map","entries":[[1,[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]]]},"tallies":{"$":"map","entries":[[1,{"first":{"count-1":1,"count-0":1},"second":{"count-1":1}}],[2,{"first":{},"second":{}}]]}}},"commands":["instructor:command-370","instructor:command-371","instructor:command-372","s1:command-373","instructor:command-374","instructor:command-375","instructor:command-376","instructor:command-377","instructor:command-378","instructor:command-379","instructor:command-384","s1:command-385","s2:command-386","instructor:command-387","instructor:command-388","s2:command-389","instructor:command-390","instructor:command-391","instructor:command-392","s1:command-393","s1:command-394","s1:command-395","s1:command-396","s1:command-397","s1:command-398","s2:command-399","s2:command-400","s2:command-401","s2:command-402","instructor:command-403","instructor:command-404","instructor:command-405","instructor:command-406","instructor:command-407","instructor:command-408","instructor:command-409","instructor:command-410","instructor:command-411","instructor:command-414","instructor:command-415","instructor:command-416","instructor:command-417","instructor:command-418","instructor:command-419","instructor:command-420"],"homework":[{"assignment":1,"title":null,"until":null,"open":true,"task":{"kind":"questions","concepts":["choosing"],"count":2},"attempts":0,"scored":0,"done":0},{"assignment":2,"title":null,"until":null,"open":true,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"attempts":0,"scored":0,"done":0},{"assignment":3,"title":null,"until":null,"open":true,"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"questions":2},"attempts":0,"scored":0},{"assignment":4,"title":null,"until":null,"open":true,"lesson":{"id":"one-general","title":{"en":"One general","zh":"一个将军"},"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"questions":1},"attempts":0,"scored":0}],"people":{"$":"set","values":[]}}}', DEFAULT, 3816425978);
INSERT INTO three_armies.names VALUES ('snapshot/CTTZ3C', '85/1/0', '[["first-scene",{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}]]', DEFAULT, 2487188892);
INSERT INTO three_armies.names VALUES ('snapshot/CTTZ3C', '85/2/0', '[["s1",{"evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"64XZUXV8_PnD","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}},{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"6e36fdf4e9f8e312bc1c","option":"notebook-7-7-09:00"},"ticket":true},{"concept":"choosing","right":false,"helped":false,"misconception":"own-value","source":{"kind":"question","topic":"choosing","seed":"3155b901705a4227e5fa","option":"any-time"},"ticket":true}],"activities":{"warm-up":true,"game 64XZUXV8_PnD":true,"vote 1":true,"ticket":true},"solutions":{"warm-up":["s10","d11","d12","s20","d21","d22"]}}],["s2",{"evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"64XZUXV8_PnD","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"95ec31cd7db35012cfed","option":"reject-2-nothing"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"},"ticket":true}],"activities":{"warm-up":false,"game 64XZUXV8_PnD":true,"vote 1":true,"ticket":true},"misses":{"warm-up":{"seconds":1,"offline":0}}}]]', DEFAULT, 71320079);
INSERT INTO three_armies.names VALUES ('room/FYYYPH', 'm2', 'Uma', DEFAULT, 3659423216);
INSERT INTO three_armies.names VALUES ('roster/CTTZ3C', 'record r2', '{"id":"r2","pseudonyms":["p2"],"entry":{"name":"Uma","id":null,"email":"u2@example.org","username":"u2"},"line":1}', DEFAULT, 4014858881);
INSERT INTO three_armies.names VALUES ('class/CTTZ3C', 'p2', 'Uma (2)', DEFAULT, 2346311136);
INSERT INTO three_armies.names VALUES ('room/8M6VDM', 'm2', 'Uma (2)', DEFAULT, 4078356766);
INSERT INTO three_armies.names VALUES ('class/CTTZ3C', 'p1', 'Uma', DEFAULT, 1378227575);
INSERT INTO three_armies.names VALUES ('room/DBHW47', 'm2', 'Uma', DEFAULT, 3263617381);
INSERT INTO three_armies.names VALUES ('class/T6HECP', 's1', 'Zoe Park', DEFAULT, 1279210764);
INSERT INTO three_armies.names VALUES ('class/T6HECP', 's2', 'Abe Stone', DEFAULT, 2210184995);
INSERT INTO three_armies.names VALUES ('class/T6HECP', 's3', 'E. Roth', DEFAULT, 2532195817);
INSERT INTO three_armies.names VALUES ('snapshot/T6HECP', 'head', '{"version":"6 code link passphrase settings locked rehearsal listedOnly linksOnly meeting term students absent left deleted arrived rooms members round played expired missions lessons assignments attempts attemptRooms unscored worksheets earlierWork quizzes warmUp people portfolio shelves marking keepDays discussions plan","length":89,"sizes":[8190,1134,3691]}', DEFAULT, 4133866692);
INSERT INTO three_armies.names VALUES ('snapshot/T6HECP', '89/0/0', '{"$":"parent","of":{"length":89,"size":15717,"last":"{\"type\":\"stepped\",\"step\":8,\"slide\":0,\"campaign\":true,\"roads\":\"CJVSRBTDVFMFJMKKHNWB\",\"at\":1767604009500}","state":{"$":"parent","of":{"code":"T6HECP","link":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc","passphrase":"iE_t45Fiz38pxVZNIKwMeA.31ZyYaQAHhRgcWjJYp2h4D0xRpR2XEre2TC4JaEnGhk","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"},"locked":false,"rehearsal":null,"listedOnly":false,"linksOnly":false,"meeting":1,"term":{"ended":[],"began":1767603999300,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":9},"ticketQuestions":{"1":[{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},{"concept":null,"text":"突袭之后还剩下什么？","options":[{"id":"a","text":"记录本"},{"id":"b","text":"什么都没有"}],"key":"b","explanation":{"text":"","misconceptions":{}}}]},"counted":{"1":{"game":true}}},"students":{"$":"map","entries":[["s2",{"token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw","place":{"room":"X3PH9P","seat":"A1","role":"player"}}],["s3",{"token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o","place":{"room":"X3PH9P","seat":"A2","role":"player"}}],["s1",{"token":"x2TiHpspSElwId48-YAeJjy9q6fKiKiz2KoUd2aCdxQ","place":{"room":"X3PH9P","seat":"P1","role":"player"}}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":3,"rooms":["X3PH9P"],"members":{"$":"map","entries":[["X3PH9P",{"$":"map","entries":[["m2","s2"],["m3","s3"],["m4","s1"],["m5","s1"],["m6","s2"],["m7","s3"]]}]]},"round":1,"played":[{"round":1,"room":"X3PH9P","session":"Fz5sVCdEAcYT","at":1767604001100,"lesson":null,"gone":false,"roomNumber":1}],"expired":{"$":"map","entries":[]},"missions":{"$":"map","entries":[]},"lessons":{"$":"line","line":1,"size":1},"assignments":[],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"earlierWork":{"$":"map","entries":[]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"447a26c06a0fd5c46f4b"},{"concept":"accepting","seed":"e5a1b3da9b13e11c6833"},{"concept":"choosing","seed":"b0a95ceb1e25ee1002f1"},{"concept":"majorities","seed":"e8b6fc6436459f4b3b98"},{"concept":"reporting","seed":"eae365c691bd5075a430"},{"concept":"promising","seed":"400ee587fe29749c17dc"},{"concept":"accepting","seed":"93fa455c08ab905f270f"},{"own":0},{"own":1}]],["ticket-1-s2",[{"concept":"promising","seed":"86bcbcdf6a545c99efb5"},{"concept":"accepting","seed":"0849c2c38f9bcf636c12"},{"concept":"choosing","seed":"80f1865b29ad09ad20f2"},{"concept":"majorities","seed":"03d9146d1608d0756fff"},{"concept":"reporting","seed":"a4cbd9dbc9601786f580"}]],["ticket-1-s3",[{"concept":"promising","seed":"bc8e683b00778aa0eecf"}]]]},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":2,"size":3}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["Fz5sVCdEAcYT",{"scope":{"meeting":1},"marked":true}]]},"gradeBy":"understanding","leftOut":[],"changes":25}},"keepDays":null,"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"vote","question":{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},"origin":null,"stage":"revealed","first":{"$":"map","entries":[["s1","b"],["s2","a"]]},"second":{"$":"map","entries":[]},"skipped":true}},{"$":"parent","of":{"number":2,"meeting":1,"step":"talk","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"Fz5sVCdEAcYT","seq":7,"at":800,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"since":1767604004500,"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]},"film":{"before":["opening","pause"],"after":[1,"charge"]},"shot":null}}]},"plan":{"steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"brief","minutes":3,"id":"brief","slideNotes":{"problem":"Begin with the two generals."}},{"kind":"slides","minutes":5,"id":"own","title":"Quorums","notes":"Go slowly.","slides":["# Quorums","- 多数派"]},{"kind":"vote","minutes":2,"id":"vote","question":{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"}},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket","questions":[{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"},{"text":"突袭之后还剩下什么？","options":["记录本","什么都没有"],"answer":1}]},{"kind":"end","minutes":null,"id":"end"}],"at":8,"slide":0,"beat":0,"since":1767604009500,"round":1,"held":null,"finished":["door","brief","own","vote","game","talk","ticket"],"previous":null,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB"}}},"commands":["instructor:command-426","instructor:command-427","instructor:command-428","instructor:command-429","instructor:command-430","instructor:command-431","instructor:command-432","s1:command-433","s2:command-434","instructor:command-435","instructor:command-436","instructor:command-437","instructor:command-438","instructor:command-439","instructor:command-440","instructor:command-441","instructor:command-442","instructor:command-443","instructor:command-444","instructor:command-445","instructor:command-448","instructor:command-450","instructor:command-451","instructor:command-452","s1:command-453","s1:command-454","s1:command-455","s1:command-456","s1:command-457","s1:command-458","s1:command-459","s1:command-460","s1:command-461","s1:command-462","s1:command-463","s1:command-464","s1:command-465","s1:command-466","s1:command-467","s1:command-468","s1:command-469","s1:command-470","s2:command-471","s2:command-472","s2:command-473","s2:command-474","s2:command-475","s2:command-476","s2:command-477","s2:command-478","s2:command-479","s2:command-480","s3:command-481","s3:command-482","instructor:command-483"],"homework":[],"people":{"$":"set","values":[]}}}', DEFAULT, 3953604513);
INSERT INTO three_armies.names VALUES ('snapshot/T6HECP', '89/1/0', '[["first-scene",{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}]]', DEFAULT, 136458588);
INSERT INTO three_armies.names VALUES ('snapshot/T6HECP', '89/2/0', '[["s1",{"evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"vote","discussion":1,"option":"b"}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"447a26c06a0fd5c46f4b","option":"reject-3-nothing"},"ticket":true},{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"e5a1b3da9b13e11c6833","option":"notebook-3-5-05:00"},"ticket":true},{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"b0a95ceb1e25ee1002f1","option":"no-time"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"e8b6fc6436459f4b3b98","option":"count-1"},"ticket":true},{"concept":"reporting","right":false,"helped":false,"misconception":"report-unaccepted","source":{"kind":"question","topic":"reporting","seed":"eae365c691bd5075a430","option":"report-4-04:00"},"ticket":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"400ee587fe29749c17dc","option":"reject-6-3-06:00"},"ticket":true},{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"93fa455c08ab905f270f","option":"notebook-2-3-07:00"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"own","index":0,"option":"b"},"ticket":true},{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":1,"option":"b"},"ticket":true}],"activities":{"vote 1":true,"game Fz5sVCdEAcYT":true,"ticket":true}}],["s2",{"evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"vote","discussion":1,"option":"a"}},{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"Fz5sVCdEAcYT","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"86bcbcdf6a545c99efb5","option":"reject-2-1-07:00"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"0849c2c38f9bcf636c12","option":"accepted-4-4-06:00"},"ticket":true},{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"80f1865b29ad09ad20f2","option":"time-04:00"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"03d9146d1608d0756fff","option":"count-1"},"ticket":true},{"concept":"reporting","right":false,"helped":false,"misconception":"report-nothing","source":{"kind":"question","topic":"reporting","seed":"a4cbd9dbc9601786f580","option":"report-nothing"},"ticket":true}],"activities":{"vote 1":true,"game Fz5sVCdEAcYT":true,"ticket":true}}],["s3",{"evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"bc8e683b00778aa0eecf","option":"prepare-8"},"ticket":true}],"activities":{"ticket":true}}]]', DEFAULT, 2884786940);
INSERT INTO three_armies.names VALUES ('roster/T6HECP', 'records', '5', DEFAULT, 1682897242);
INSERT INTO three_armies.names VALUES ('class/T6HECP', 'p1', 'Zoe Park', DEFAULT, 3588051725);
INSERT INTO three_armies.names VALUES ('class/T6HECP', 's4', 'Lev', DEFAULT, 963400952);
INSERT INTO three_armies.names VALUES ('class/T6HECP', 'p2', 'Abe Stone', DEFAULT, 4095897043);
INSERT INTO three_armies.names VALUES ('roster/T6HECP', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Zoe Park","id":"200","email":"student0@example.org","username":null,"canvasId":"440","section":"Lab A"},"line":0,"link":"rdkkNnf4SQJAMsYrxAEoFWP-a6B6keSD"}', DEFAULT, 1556133776);
INSERT INTO three_armies.names VALUES ('class/T6HECP', 'p3', 'Mia Holt', DEFAULT, 2574101630);
INSERT INTO three_armies.names VALUES ('roster/T6HECP', 'record r2', '{"id":"r2","pseudonyms":["s2","p2"],"entry":{"name":"Abe Stone","id":"201","email":"student1@example.org","username":null,"canvasId":"441","section":"Lab A"},"line":1,"link":"GYBQdw9o6UFKn6NkXx1CctExXoqMRlsV","history":{"meeting_1":[{"by":"owner","at":1767604011400,"understanding":85,"note":true}]},"adjustments":{"meeting_1":{"understanding":85,"note":"His phone died."}}}', DEFAULT, 2073712569);
INSERT INTO three_armies.names VALUES ('roster/T6HECP', 'record r3', '{"id":"r3","pseudonyms":["p3"],"entry":{"name":"Mia Holt","id":"202","email":"student2@example.org","username":null,"canvasId":"442","section":"Lab B"},"line":2,"link":"18NpxjwJdMLhmHOe-mssoUcRyM5GsCrA","history":{"meeting_1":[{"by":"owner","at":1767604011500,"excused":true}]},"adjustments":{"meeting_1":{"excused":true}}}', DEFAULT, 583036641);
INSERT INTO three_armies.names VALUES ('roster/T6HECP', 'record r4', '{"id":"r4","pseudonyms":[],"entry":{"name":"Eli Roth","id":"203","email":"student3@example.org","username":null,"canvasId":"443","section":"Lab B"},"line":3,"link":"d9pSQ7rc8k1AW8NFWmj8hpgo_lEyLpHO","history":{"all":[{"by":"owner","at":1767604011100,"action":"merge"},{"by":"owner","at":1767604011200,"action":"separate"},{"by":"owner","at":1767604011300,"action":"merge"}],"homework_1":[{"by":"owner","at":1767604011600,"until":1769904000000}]},"adjustments":{"homework_1":{"until":1769904000000}}}', DEFAULT, 3819999415);
INSERT INTO three_armies.names VALUES ('roster/T6HECP', 'record rs3', '{"id":"rs3","pseudonyms":["s3"],"apart":true,"into":"r4","rank":1}', DEFAULT, 3085075825);
INSERT INTO three_armies.names VALUES ('roster/T6HECP', 'record r5', '{"id":"r5","pseudonyms":["s4"],"apart":true}', DEFAULT, 455569108);
INSERT INTO three_armies.names VALUES ('class/3N58J2', 's2', 'Bob', DEFAULT, 86875112);
INSERT INTO three_armies.names VALUES ('class/3N58J2', 'p2', 'Bob', DEFAULT, 2209999174);
INSERT INTO three_armies.names VALUES ('class/3N58J2', 'p3', 'Cat', DEFAULT, 3578540574);
INSERT INTO three_armies.names VALUES ('class/3N58J2', 's4', 'Dan', DEFAULT, 433419103);
INSERT INTO three_armies.names VALUES ('class/3N58J2', 'p4', 'Dan', DEFAULT, 2671837681);
INSERT INTO three_armies.names VALUES ('roster/3N58J2', 'record rs2', '{"id":"rs2","pseudonyms":["s2","p2"]}', DEFAULT, 742736271);
INSERT INTO three_armies.names VALUES ('roster/3N58J2', 'record rs3', '{"id":"rs3","pseudonyms":["s3","p3"]}', DEFAULT, 3435054109);
INSERT INTO three_armies.names VALUES ('roster/3N58J2', 'record rs4', '{"id":"rs4","pseudonyms":["s4","p4"]}', DEFAULT, 63919648);
INSERT INTO three_armies.names VALUES ('room/CDCXBT', 'm1', 'Kai', DEFAULT, 2890500231);
INSERT INTO three_armies.names VALUES ('room/CDCXBT', 'm2', 'Lou', DEFAULT, 1680119059);
INSERT INTO three_armies.names VALUES ('room/CDCXBT', 'm3', 'Mo', DEFAULT, 3790665070);
INSERT INTO three_armies.names VALUES ('room/CDCXBT', 'm4', 'Ned', DEFAULT, 2025815205);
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
