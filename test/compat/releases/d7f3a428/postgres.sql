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
INSERT INTO three_armies.heads VALUES ('room/2MRTT9', 15, 1767603840400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/P6SWPK', 6, 1767603795800, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/z9_wPNXTdUH7', 230, 1767603680800, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/bPNFbpJZ-Hgp', 402, 1767603681000, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/7lS2uFWVrxih', 284, 1767603681200, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/BETFZN', 46, 1767603796800, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/VNPR4H', 14, 1767603797800, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/ydIXKmEytjVK', 302, 1767603681400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/RA4K2H', 77, 1767603919900, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/VG446H', 26, 1767603929700, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/dK5xUapfZWgY', 42, 1767603636900, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/8AZB63', 12, 1767603658300, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/MGLfQ83Qio7B', 230, 1767603785800, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/RL10epiFsh9o', 21, 1767603663700, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/Y9ZZ4A', 8, 1767603663700, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/aTsUIh0fX8mj', 302, 1767603759700, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('key/links', 1, 1767603759900, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/ZWVJTS', 9, 1767603760000, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/D20d0V9AxbWe', 15, 1767603760000, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/NRJPJZ', 135, 1767603930500, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 1, 1767603761300, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/8qeRJGhqOKsT', 36, 1767603827400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/JZGEDT', 7, 1767603828100, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/ZKlMO6M8s3Zg', 10, 1767603828100, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/6DT82R', 20, 1767603828200, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/wF3L-59jVv42', 18, 1767603832000, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/TYHOAe1Kv3RT', 74, 1767603812100, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/6KSBPV', 19, 1767603812100, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/z2yLbaq4_W5v', 24, 1767603867200, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/ZVTQEJ', 8, 1767603859400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/HPglp_dSKFyi', 12, 1767603883300, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/CBJQ9S', 9, 1767603867700, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/jHKPKdIejYfe', 18, 1767603848500, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/E7H3ZP', 12, 1767603883300, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/FEMXKX', 21, 1767603848600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/PLEt-zvAHsAX', 20, 1767603892900, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/2RA5Z8', 19, 1767603860900, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/yT_bNmMeJYLf', 23, 1767603871000, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/PVY8N9', 5, 1767603861500, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/23n54713JNyx', 44, 1767603840200, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/NFRKF8', 7, 1767603841400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/yggs3U5AwyKb', 10, 1767603841400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/94XT32', 61, 1767603862600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/BOfwjUTI6ma5', 13, 1767603852800, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/FZGY4H', 10, 1767603852800, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/m4ESH4P4hPTM', 7, 1767603872200, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/PM36C2', 12, 1767603842700, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/5JCB5C', 10, 1767603893600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/ZdM2vkCDG_Fm', 11, 1767603843700, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/84SXHX', 9, 1767603872300, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/K85FKB', 109, 1767603893600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/CNS10mLl5Hjq', 10, 1767603855600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/SZHJ9P', 9, 1767603855600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/4zYS0DGDzNad', 20, 1767603894400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/KJN27C', 31, 1767603916100, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/H-ql4pcCMyTG', 9, 1767603864600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/7DVGD4', 11, 1767603864600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/Y3WS2E', 20, 1767603880300, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/3K8XXQ', 12, 1767603864600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/MS5ENN', 10, 1767603858500, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/GRFZD4', 10, 1767603864900, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Y5iBm3Dixyrm', 42, 1767603889600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/NQ2DEW', 9, 1767603889600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/VMDGEY', 133, 1767603912600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/hGP1FpYMqoJP', 12, 1767603876100, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/IuMT1JJ_THfR', 12, 1767603902400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/EYXEKW', 8, 1767603891200, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/4WFPNN', 25, 1767603909400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/7YhkP9HtfX2J', 170, 1767603915200, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/J6Q8QZ', 20, 1767603915600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/xKpdFRLwtcs6', 8, 1767603917800, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/F9BF7X', 33, 1767603918400, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/ZpjF_BpPqkTz', 8, 1767603918600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/hS4uTq72Cj5Z', 201, 1767603929600, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/VHNJRA', 16, 1767603930500, 6, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/WjT49L7k0vZ3', 200, 1767603940300, 6, DEFAULT);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 0, '', '{"type":"opened","code":"8AZB63","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"37ss6jorMCwEWnTeiK4VfvqrkJ108N_vHO5SOrKIMOc"}', 2589013443);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 2, 'm1:command-1', '{"type":"sat","member":"m1","seat":"P1"}', 1597708422);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 3, '', '{"type":"joined","member":"m2","token":"utGecaq5gXFdTcOIyZDjyGQ67nZN31A2Q_-wEyRFlbQ"}', 3153206257);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 4, 'm2:command-2', '{"type":"sat","member":"m2","seat":"P2"}', 40364450);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 5, '', '{"type":"joined","member":"m3","token":"SkDeB6X62y-PqAVrmD3uHWG5DT6J9EHGc6c3SdBwIZA"}', 1131049064);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 6, 'm3:command-3', '{"type":"sat","member":"m3","seat":"A1"}', 3717046826);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 7, '', '{"type":"joined","member":"m4","token":"kCDZ49uOsPI7HdDlucTmdZjpqZ0jfh3mYJdePYdgWw0"}', 3113309723);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 8, 'm4:command-4', '{"type":"sat","member":"m4","seat":"A2"}', 1425426338);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 9, 'm1:command-5', '{"type":"begun","session":"dK5xUapfZWgY"}', 3906454243);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 0, '', '{"format":"three-armies.record/1","id":"dK5xUapfZWgY","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 4169738947);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 5, 'm1:command-6', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 188366069);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2944847242);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 11, 'm3:command-7', '{"seq":11,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 368112076);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 13, 'm4:command-8', '{"seq":13,"at":1200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1700,"fate":"arrive","until":null}', 3199503856);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 15, '', '{"seq":15,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2731387959);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 16, '', '{"seq":16,"at":1700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 4004866756);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 17, 'm1:command-9', '{"seq":17,"at":1800,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1800,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1800,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2300,"fate":"arrive","until":null}
{"seq":20,"at":1800,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2300,"fate":"arrive","until":null}', 1399044885);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 21, '', '{"seq":21,"at":2300,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2300,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 380482680);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 23, 'm3:command-10', '{"seq":23,"at":2400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":2900,"fate":"arrive","until":null}', 1975812502);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 25, '', '{"seq":25,"at":2900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 692286749);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 26, 'm4:command-11', '{"seq":26,"at":3000,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3000,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3500,"fate":"arrive","until":null}', 1312237514);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 28, '', '{"seq":28,"at":3500,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 1923423942);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 29, 'm1:command-12', '{"seq":29,"at":3600,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 3280321157);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 30, 'm1:command-13', '{"seq":30,"at":3700,"type":"sent","letter":{"id":"qh2vtk0gzt0m","from":"P1","to":"P2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3700,"type":"sent","letter":{"id":"t6cs23zk4fqb","from":"P1","to":"A1","kind":"announce","value":"06:00"}}
{"seq":32,"at":3700,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":33,"at":3700,"type":"departed","letter":"qh2vtk0gzt0m","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":34,"at":3700,"type":"departed","letter":"t6cs23zk4fqb","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":35,"at":3700,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}', 526966973);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 36, '', '{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}
{"seq":37,"at":4200,"type":"delivered","letter":"qh2vtk0gzt0m","copy":1}
{"seq":38,"at":4200,"type":"delivered","letter":"t6cs23zk4fqb","copy":1}', 578691926);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 39, 'm1:command-14', '{"seq":39,"at":4300,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 2099804655);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 40, 'm2:command-15', '{"seq":40,"at":4400,"type":"ordered","army":2,"by":"P2","value":"06:00"}', 233957372);
INSERT INTO three_armies.log VALUES ('session/dK5xUapfZWgY', 41, 'm1:command-16', '{"seq":41,"at":34700,"type":"ended"}', 4237309402);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 10, '', '{"type":"over"}', 2222918911);
INSERT INTO three_armies.log VALUES ('room/8AZB63', 11, 'm2:command-17', '{"type":"took-over","member":"m2"}', 4183005480);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 182, '', '{"seq":182,"at":1922,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 2208619924);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 183, '', '{"seq":183,"at":2370,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 3546677463);
INSERT INTO three_armies.log VALUES ('room/Y9ZZ4A', 0, '', '{"type":"opened","code":"Y9ZZ4A","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1"},{"do":"ask","topic":"majorities"}]}}}
{"type":"joined","member":"m1","token":"cd-oAIJwPx9gImWnLHNXOTOO9oTWg7oXvBPr37mozrw"}', 2084780944);
INSERT INTO three_armies.log VALUES ('room/Y9ZZ4A', 2, 'm1:command-18', '{"type":"sat","member":"m1","seat":"A1"}', 2068381259);
INSERT INTO three_armies.log VALUES ('room/Y9ZZ4A', 3, 'm1:command-19', '{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 629480243);
INSERT INTO three_armies.log VALUES ('room/Y9ZZ4A', 6, 'm1:command-20', '{"type":"begun","session":"RL10epiFsh9o"}', 576580984);
INSERT INTO three_armies.log VALUES ('session/RL10epiFsh9o', 0, '', '{"format":"three-armies.record/1","id":"RL10epiFsh9o","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1"},{"do":"ask","topic":"majorities"}]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 2113398201);
INSERT INTO three_armies.log VALUES ('session/RL10epiFsh9o', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 3272464414);
INSERT INTO three_armies.log VALUES ('session/RL10epiFsh9o', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3213815033);
INSERT INTO three_armies.log VALUES ('session/RL10epiFsh9o', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1488990387);
INSERT INTO three_armies.log VALUES ('session/RL10epiFsh9o', 15, 'm1:command-21', '{"seq":15,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 1308217225);
INSERT INTO three_armies.log VALUES ('session/RL10epiFsh9o', 17, '', '{"seq":17,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":2800,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":2800,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"majorities"}}', 3670066483);
INSERT INTO three_armies.log VALUES ('session/RL10epiFsh9o', 20, 'm1:command-22', '{"seq":20,"at":4500,"type":"ended"}', 1162508092);
INSERT INTO three_armies.log VALUES ('room/Y9ZZ4A', 7, '', '{"type":"over"}', 3756872963);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 0, '', '{"type":"opened","code":"RA4K2H","settings":{"mission":1,"protocol":"march","armies":3,"clock":"relaxed","road":"SILKROAD","level":"coached","pace":[60000,60000],"dawn":1000,"campaign":true,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"NVJNz-Biv72mNnXv-VfLk2Y9Ze2SkD_oN5wMNeWpzMs"}', 2838600197);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 2, 'm1:command-23', '{"type":"sat","member":"m1","seat":"P1"}', 3229230991);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 3, '', '{"type":"joined","member":"m2","token":"vVl2UgwZi1zy2JysMmpKjHks7EC78IBESWDa-myuDtI"}', 3451085674);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 4, 'm2:command-24', '{"type":"sat","member":"m2","seat":"P2"}', 3424180630);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 5, '', '{"type":"joined","member":"m3","token":"QgBHsS9QKbV9tuoSLWt3NsKQg8fn-xpsb7lPXVOEDTs"}', 2419358180);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 6, 'm3:command-25', '{"type":"sat","member":"m3","seat":"P3"}', 2431286088);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 7, '', '{"type":"joined","member":"m4","token":"y1ozNjLUHQ82KxZfMrYRSCobqXwB3q8E56XptDPGpPU"}', 793165004);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 8, 'm4:command-26', '{"type":"sat","member":"m4","seat":"A1"}', 3663592057);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 9, '', '{"type":"joined","member":"m5","token":"clJn55ea1cQBbojj8GW0p7Viy53iOvTvoBISiWDfxac"}', 3921622602);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 10, 'm5:command-27', '{"type":"sat","member":"m5","seat":"A2"}', 3151734139);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 11, '', '{"type":"joined","member":"m6","token":"y-Doogog9_XXAN7Ty7rinGnrNKwztQaBzmRE65q62Ho"}', 987408928);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 12, 'm6:command-28', '{"type":"sat","member":"m6","seat":"A3"}', 3421697255);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 13, 'm1:command-29', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":1,"campaign":true}}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"sat","member":"m4","seat":"A1"}
{"type":"sat","member":"m5","seat":"A2"}
{"type":"sat","member":"m6","seat":"A3"}
{"type":"begun","session":"z9_wPNXTdUH7"}', 494306109);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"z9_wPNXTdUH7","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"09:00","P3":"04:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"},{"P1":"08:00","P2":"04:00","P3":"10:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m6","bot":false}', 3781339284);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 169, 'm2:command-30', '{"seq":169,"at":700,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":700,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":700,"type":"sent","letter":{"id":"3rvpmmjx8hz5","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":700,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":700,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":700,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1814,"fate":"arrive","until":null}
{"seq":175,"at":700,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1746,"fate":"arrive","until":null}
{"seq":176,"at":700,"type":"departed","letter":"3rvpmmjx8hz5","copy":1,"due":1766,"fate":"arrive","until":null}
{"seq":177,"at":700,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":1922,"fate":"arrive","until":null}
{"seq":178,"at":700,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2370,"fate":"arrive","until":null}', 302914516);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 179, '', '{"seq":179,"at":1746,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 3170921355);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 180, '', '{"seq":180,"at":1766,"type":"delivered","letter":"3rvpmmjx8hz5","copy":1}', 3975726712);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 181, '', '{"seq":181,"at":1814,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 1538655517);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 184, 'm1:command-32', '{"seq":184,"at":2900,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":2900,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":2900,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4497,"fate":"arrive","until":null}
{"seq":187,"at":2900,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4889,"fate":"arrive","until":null}', 1941314381);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 188, '', '{"seq":188,"at":4497,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 1494591864);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 189, '', '{"seq":189,"at":4889,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 3494056984);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 190, 'm4:command-33', '{"seq":190,"at":5000,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"08:00"}}}
{"seq":191,"at":5000,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":9066,"fate":"arrive","until":null}', 2998532824);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 192, 'm5:command-34', '{"seq":192,"at":5100,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":193,"at":5100,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9361,"fate":"arrive","until":null}', 1989178139);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 194, '', '{"seq":194,"at":9066,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 1220069721);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 195, '', '{"seq":195,"at":9361,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 2663037002);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 196, 'm1:command-35', '{"seq":196,"at":9700,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"08:00"}}
{"seq":197,"at":9700,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"08:00"}}
{"seq":198,"at":9700,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10928,"fate":"arrive","until":null}
{"seq":199,"at":9700,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10819,"fate":"arrive","until":null}', 3712688797);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 200, '', '{"seq":200,"at":10819,"type":"delivered","letter":"1.vyevg48cqg54","copy":1}', 2047781996);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 201, '', '{"seq":201,"at":10928,"type":"delivered","letter":"1.5jcmwswhcbyf","copy":1}', 335296504);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 202, 'm4:command-36', '{"seq":202,"at":11800,"type":"answered","by":"A1","re":"1.5jcmwswhcbyf","notebook":{"promised":19,"accepted":{"n":19,"value":"08:00"}},"reply":{"id":"1.fhdfrks16n4x","from":"A1","to":"P1","n":19,"re":"1.5jcmwswhcbyf","kind":"accepted","value":"08:00"}}
{"seq":203,"at":11800,"type":"galloped","by":"A1","fort":1}
{"seq":204,"at":11800,"type":"departed","letter":"1.fhdfrks16n4x","copy":1,"due":12300,"fate":"arrive","until":null}', 1188853130);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 205, '', '{"seq":205,"at":12300,"type":"delivered","letter":"1.fhdfrks16n4x","copy":1}', 4027959080);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 206, 'm5:command-37', '{"seq":206,"at":12400,"type":"answered","by":"A2","re":"1.vyevg48cqg54","notebook":{"promised":19,"accepted":{"n":19,"value":"08:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"08:00"}}
{"seq":207,"at":12400,"type":"galloped","by":"A2","fort":1}
{"seq":208,"at":12400,"type":"departed","letter":"1.xmzcqszsvrmc","copy":1,"due":12900,"fate":"arrive","until":null}', 4213663364);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 209, '', '{"seq":209,"at":12900,"type":"delivered","letter":"1.xmzcqszsvrmc","copy":1}', 1116563139);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 210, 'm1:command-38', '{"seq":210,"at":13000,"type":"claimed","by":"P1","n":19,"value":"08:00","evidence":["1.fhdfrks16n4x","1.xmzcqszsvrmc"],"fort":1}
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
{"seq":221,"at":13000,"type":"departed","letter":"1.86ghr2rtfxdb","copy":1,"due":14000,"fate":"arrive","until":null}', 661204201);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 222, '', '{"seq":222,"at":14000,"type":"delivered","letter":"1.2znr6d7x40j9","copy":1}
{"seq":223,"at":14000,"type":"delivered","letter":"1.86ghr2rtfxdb","copy":1}
{"seq":224,"at":14000,"type":"delivered","letter":"1.b7skq2wb123r","copy":1}
{"seq":225,"at":14000,"type":"delivered","letter":"1.ccpgc37w91rb","copy":1}
{"seq":226,"at":14000,"type":"delivered","letter":"1.ynk97ng083vg","copy":1}
{"seq":227,"at":14000,"type":"ordered","fort":1,"army":2,"by":"A2","value":"08:00","standing":true}
{"seq":228,"at":14000,"type":"ordered","fort":1,"army":3,"by":"A3","value":"08:00","standing":true}', 99954676);
INSERT INTO three_armies.log VALUES ('session/z9_wPNXTdUH7', 229, 'm1:command-39', '{"seq":229,"at":15100,"type":"ended"}', 4176052471);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 21, '', '{"type":"over"}', 3362204789);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 22, '', '{"type":"scored","session":"z9_wPNXTdUH7","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":15100,"progress":{"taken":1,"of":4,"road":"SILKROAD","edition":2}}}', 784715860);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 23, 'm1:command-40', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":2,"campaign":true}}
{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m3","seat":"A3"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"sat","member":"m5","seat":"P3"}
{"type":"sat","member":"m6","seat":"P1"}
{"type":"begun","session":"bPNFbpJZ-Hgp"}', 889557309);
INSERT INTO three_armies.log VALUES ('session/bPNFbpJZ-Hgp', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"bPNFbpJZ-Hgp","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":2,"campaign":{"ends":360000},"march":{"night":"road","clock":"relaxed","forts":12,"goals":[4,8],"edition":2},"wishes":[{"P1":"10:00","P2":"04:00","P3":"08:00"},{"P1":"10:00","P2":"06:00","P3":"05:00"},{"P1":"10:00","P2":"05:00","P3":"07:00"},{"P1":"09:00","P2":"08:00","P3":"07:00"},{"P1":"07:00","P2":"08:00","P3":"06:00"},{"P1":"09:00","P2":"05:00","P3":"04:00"},{"P1":"10:00","P2":"06:00","P3":"07:00"},{"P1":"09:00","P2":"08:00","P3":"10:00"},{"P1":"09:00","P2":"05:00","P3":"04:00"},{"P1":"04:00","P2":"06:00","P3":"05:00"},{"P1":"08:00","P2":"10:00","P3":"07:00"},{"P1":"08:00","P2":"07:00","P3":"09:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":360000,"within":3000}}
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
{"seq":400,"at":0,"type":"seated","seat":"A3","player":"m3","bot":false}', 529689550);
INSERT INTO three_armies.log VALUES ('session/bPNFbpJZ-Hgp', 401, 'm1:command-41', '{"seq":401,"at":100,"type":"ended"}', 3004824782);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 31, '', '{"type":"over"}', 528854061);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 32, '', '{"type":"scored","session":"bPNFbpJZ-Hgp","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 3924323086);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 33, 'm1:command-42', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":3,"campaign":true}}
{"type":"sat","member":"m6","seat":"A1"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m5","seat":"A3"}
{"type":"sat","member":"m1","seat":"P2"}
{"type":"sat","member":"m2","seat":"P3"}
{"type":"sat","member":"m3","seat":"P1"}
{"type":"begun","session":"7lS2uFWVrxih"}', 192645544);
INSERT INTO three_armies.log VALUES ('session/7lS2uFWVrxih', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"7lS2uFWVrxih","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0.02,"delay":0,"hiding":[6000,14000],"copy":0.1,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":3,"campaign":{"ends":360000},"march":{"night":"storm","clock":"relaxed","forts":12,"goals":[5,9],"edition":2},"wishes":[{"P1":"07:00","P2":"08:00","P3":"06:00"},{"P1":"05:00","P2":"04:00","P3":"06:00"},{"P1":"09:00","P2":"05:00","P3":"07:00"},{"P1":"09:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"06:00","P3":"10:00"},{"P1":"08:00","P2":"05:00","P3":"06:00"},{"P1":"09:00","P2":"10:00","P3":"06:00"},{"P1":"09:00","P2":"06:00","P3":"05:00"},{"P1":"09:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"04:00","P3":"10:00"},{"P1":"10:00","P2":"06:00","P3":"04:00"},{"P1":"09:00","P2":"07:00","P3":"04:00"}],"raids":[],"floods":[{"seat":"A2","at":10000,"until":30000},{"seat":"A3","at":30000,"until":50000},{"seat":"A1","at":50000,"until":70000},{"seat":"A2","at":70000,"until":90000},{"seat":"A3","at":90000,"until":110000},{"seat":"A1","at":110000,"until":130000},{"seat":"A2","at":130000,"until":150000},{"seat":"A3","at":150000,"until":170000},{"seat":"A1","at":170000,"until":190000},{"seat":"A2","at":190000,"until":210000},{"seat":"A3","at":210000,"until":230000},{"seat":"A1","at":230000,"until":250000},{"seat":"A2","at":250000,"until":270000},{"seat":"A3","at":270000,"until":290000},{"seat":"A1","at":290000,"until":310000},{"seat":"A2","at":310000,"until":330000},{"seat":"A3","at":330000,"until":350000},{"seat":"A1","at":350000,"until":370000},{"seat":"A2","at":370000,"until":390000},{"seat":"A3","at":390000,"until":410000},{"seat":"A1","at":410000,"until":430000},{"seat":"A2","at":430000,"until":450000},{"seat":"A3","at":450000,"until":470000},{"seat":"A1","at":470000,"until":490000}],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":360000,"within":3000}}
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
{"seq":282,"at":0,"type":"seated","seat":"A3","player":"m5","bot":false}', 2427235615);
INSERT INTO three_armies.log VALUES ('session/7lS2uFWVrxih', 283, 'm1:command-43', '{"seq":283,"at":100,"type":"ended"}', 4267053742);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 41, '', '{"type":"over"}', 1438328678);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 42, '', '{"type":"scored","session":"7lS2uFWVrxih","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 556113464);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 43, 'm1:command-44', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":4,"campaign":true}}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m1","seat":"A2"}
{"type":"sat","member":"m2","seat":"A3"}
{"type":"sat","member":"m6","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"P1"}
{"type":"begun","session":"ydIXKmEytjVK"}', 2378104966);
INSERT INTO three_armies.log VALUES ('session/ydIXKmEytjVK', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"ydIXKmEytjVK","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":4,"campaign":{"ends":260000},"march":{"night":"raids","clock":"relaxed","forts":12,"goals":[6,10],"edition":2},"wishes":[{"P1":"10:00","P2":"07:00","P3":"06:00"},{"P1":"10:00","P2":"09:00","P3":"06:00"},{"P1":"08:00","P2":"07:00","P3":"09:00"},{"P1":"08:00","P2":"10:00","P3":"06:00"},{"P1":"05:00","P2":"08:00","P3":"09:00"},{"P1":"07:00","P2":"10:00","P3":"05:00"},{"P1":"06:00","P2":"10:00","P3":"08:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"07:00","P2":"04:00","P3":"05:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"09:00","P2":"08:00","P3":"05:00"},{"P1":"09:00","P2":"05:00","P3":"07:00"}],"raids":[{"seat":"P3","at":77746,"until":85746},{"seat":"P2","at":87972,"until":95972},{"seat":"P1","at":96430,"until":104430}],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":260000,"within":3000}}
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
{"seq":300,"at":0,"type":"seated","seat":"A3","player":"m2","bot":false}', 882636194);
INSERT INTO three_armies.log VALUES ('session/ydIXKmEytjVK', 301, 'm1:command-45', '{"seq":301,"at":100,"type":"ended"}', 675200051);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 51, '', '{"type":"over"}', 2186913598);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 52, '', '{"type":"scored","session":"ydIXKmEytjVK","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":100,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 719742105);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 53, 'm1:command-46', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":5,"campaign":true}}
{"type":"sat","member":"m5","seat":"A1"}
{"type":"sat","member":"m6","seat":"A2"}
{"type":"sat","member":"m4","seat":"A3"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m1","seat":"P3"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"begun","session":"aTsUIh0fX8mj"}', 712574859);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"aTsUIh0fX8mj","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":5,"campaign":{"ends":300000},"march":{"night":"turncoat","clock":"relaxed","forts":12,"goals":[4,8],"edition":2},"wishes":[{"P1":"04:00","P2":"08:00","P3":"05:00"},{"P1":"09:00","P2":"08:00","P3":"10:00"},{"P1":"09:00","P2":"04:00","P3":"06:00"},{"P1":"08:00","P2":"05:00","P3":"10:00"},{"P1":"05:00","P2":"04:00","P3":"06:00"},{"P1":"09:00","P2":"10:00","P3":"05:00"},{"P1":"06:00","P2":"04:00","P3":"07:00"},{"P1":"07:00","P2":"04:00","P3":"10:00"},{"P1":"07:00","P2":"09:00","P3":"10:00"},{"P1":"05:00","P2":"09:00","P3":"06:00"},{"P1":"08:00","P2":"04:00","P3":"07:00"},{"P1":"09:00","P2":"05:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":{"seat":"P2","at":500},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":3000}}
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
{"seq":270,"at":0,"type":"seated","seat":"A3","player":"m4","bot":false}', 3096695362);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 271, '', '{"seq":271,"at":500,"type":"turned","seat":"P2"}', 3359454444);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 272, 'm2:command-48', '{"seq":272,"at":800,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19,"envelope":"t6cs23zk4fqb"}}
{"seq":273,"at":800,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19,"envelope":"rys676qbscg0"}}
{"seq":274,"at":800,"type":"sent","letter":{"id":"4.yg8zx3khbwfj","from":"P1","to":"A1","kind":"prepare","n":19,"envelope":"t6cs23zk4fqb"}}
{"seq":275,"at":800,"type":"sent","letter":{"id":"4.57s005rb3efs","from":"P1","to":"A2","kind":"prepare","n":19,"envelope":"rys676qbscg0"}}
{"seq":276,"at":800,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":2745,"fate":"arrive","until":null}
{"seq":277,"at":800,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":2789,"fate":"arrive","until":null}
{"seq":278,"at":800,"type":"departed","letter":"4.yg8zx3khbwfj","copy":1,"due":2745,"fate":"arrive","until":null}
{"seq":279,"at":800,"type":"departed","letter":"4.57s005rb3efs","copy":1,"due":2789,"fate":"arrive","until":null}', 2226085519);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 280, '', '{"seq":280,"at":2745,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}
{"seq":281,"at":2745,"type":"delivered","letter":"4.yg8zx3khbwfj","copy":1}', 3906536002);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 282, '', '{"seq":282,"at":2789,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}
{"seq":283,"at":2789,"type":"delivered","letter":"4.57s005rb3efs","copy":1}', 4113652198);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 284, 'm5:command-49', '{"seq":284,"at":2900,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"10:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"10:00"},"envelope":"eh7jr4ax1w5f"}}
{"seq":285,"at":2900,"type":"answered","by":"A1","re":"4.yg8zx3khbwfj","notebook":{"promised":19,"accepted":null},"reply":{"id":"4.rky4ewwakcak","from":"A1","to":"P1","n":19,"re":"4.yg8zx3khbwfj","kind":"promise","accepted":null,"envelope":"eh7jr4ax1w5f"}}
{"seq":286,"at":2900,"type":"galloped","by":"A1","fort":1}
{"seq":287,"at":2900,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":3400,"fate":"arrive","until":null}
{"seq":288,"at":2900,"type":"departed","letter":"4.rky4ewwakcak","copy":1,"due":3400,"fate":"arrive","until":null}', 3430601864);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 289, 'm6:command-50', '{"seq":289,"at":3000,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"10:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"10:00"}}}
{"seq":290,"at":3000,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":7261,"fate":"arrive","until":null}', 2673385751);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 291, 'm6:command-51', '{"seq":291,"at":3100,"type":"answered","by":"A2","re":"4.57s005rb3efs","notebook":{"promised":19,"accepted":null},"reply":{"id":"4.ekt3kpsmzqd9","from":"A2","to":"P1","n":19,"re":"4.57s005rb3efs","kind":"promise","accepted":null}}
{"seq":292,"at":3100,"type":"departed","letter":"4.ekt3kpsmzqd9","copy":1,"due":7053,"fate":"arrive","until":null}', 1403622437);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 293, '', '{"seq":293,"at":3400,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}
{"seq":294,"at":3400,"type":"delivered","letter":"4.rky4ewwakcak","copy":1}', 3296817563);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 295, '', '{"seq":295,"at":7053,"type":"delivered","letter":"4.ekt3kpsmzqd9","copy":1}', 601730958);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 296, '', '{"seq":296,"at":7261,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 2154545335);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 297, 'm5:command-54', '{"seq":297,"at":77900,"type":"suspected","by":"A1","seat":"P2","votes":1,"needed":3}', 1616589153);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 298, 'm6:command-55', '{"seq":298,"at":78000,"type":"suspected","by":"A2","seat":"P2","votes":2,"needed":3}', 3987317860);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 299, 'm4:command-56', '{"seq":299,"at":78100,"type":"suspected","by":"A3","seat":"P2","votes":3,"needed":3}
{"seq":300,"at":78100,"type":"accused","by":"A3","seat":"P2"}', 9930556);
INSERT INTO three_armies.log VALUES ('session/aTsUIh0fX8mj', 301, 'm1:command-57', '{"seq":301,"at":78200,"type":"ended"}', 3245055539);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 61, '', '{"type":"over"}', 554639767);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 62, '', '{"type":"scored","session":"aTsUIh0fX8mj","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":78200,"progress":{"taken":0,"of":12,"road":"SILKROAD","edition":2}}}', 3146376471);
INSERT INTO three_armies.log VALUES ('key/links', 0, '', '{"key":"uLBclIdX4YCuqS8PUfYiNtENuiBzGoFKo6u1u42H33I"}', 2603424352);
INSERT INTO three_armies.log VALUES ('room/ZWVJTS', 0, '', '{"type":"opened","code":"ZWVJTS","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["05:00","09:00","04:00"],"level":"guided","pace":[3000,7000],"dawn":60000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"vVl2UgwZi1zy2JysMmpKjHks7EC78IBESWDa-myuDtI"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"D20d0V9AxbWe"}', 1142089177);
INSERT INTO three_armies.log VALUES ('session/D20d0V9AxbWe', 0, '', '{"format":"three-armies.record/1","id":"D20d0V9AxbWe","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"05:00","P2":"09:00","P3":"04:00"},"level":"guided","pace":[3000,7000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","parent":{"session":"z9_wPNXTdUH7.1","seq":7}}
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
{"seq":14,"at":0,"type":"paused"}', 2978974693);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 0, '', '{"type":"opened","code":"NRJPJZ","link":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 3238580254);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 2, '', '{"type":"visited"}', 3501926012);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 3, 'instructor:command-58', '{"type":"section-added","section":"C"}', 995315111);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 4, 'instructor:command-59', '{"type":"moved-to-section","records":["r8"],"released":[],"section":"C"}', 2987937646);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 5, 'instructor:command-60', '{"type":"section-renamed","section":"C","to":"夜班"}', 3076262678);
INSERT INTO three_armies.log VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 0, '', '{"id":"a1abfd410973b0111c215baa879b9edc","type":"image/png","bytes":67,"data":"iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg=="}', 2572927539);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 6, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"assistant","sections":null,"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false}}', 683182097);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 7, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"co-instructor","sections":null,"link":"bNphUZdhp4T5VTS7c_C3A47L18A7kUqqdRmsUCPmIp4","revoked":false}}', 3804229041);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 8, '', '{"type":"colleague-set","colleague":{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":false}}', 1064542756);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 9, '', '{"type":"colleague-set","colleague":{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":false}}', 4028253680);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 10, '', '{"type":"colleague-set","colleague":{"id":"t1","role":"marker","sections":["B"],"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false}}', 2655793879);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 11, '', '{"type":"colleague-set","colleague":{"id":"t2","role":"co-instructor","sections":null,"link":"jetECYVfgzM_z7qU5pV-DV731rlSTy89zGOMuLVpmJ4","revoked":false}}', 4157159145);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 12, '', '{"type":"colleague-set","colleague":{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":true}}', 139648662);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 13, '', '{"type":"colleague-set","colleague":{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":true}}', 3676345248);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 14, 'instructor:command-61', '{"type":"planned","steps":[{"kind":"arrive","minutes":4,"id":"0"},{"kind":"play","minutes":10,"lesson":null,"id":"2"},{"kind":"discuss","minutes":7,"id":"4"},{"kind":"play","minutes":9,"lesson":"all-at-once","id":"5"},{"kind":"discuss","minutes":8,"id":"7"},{"kind":"end","minutes":4,"id":"8"}],"step":0}
{"type":"settled","settings":{"room":{"protocol":"raft","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"step":0,"slide":0}', 3313137450);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 17, 'instructor:command-62', '{"type":"sitting-labelled","section":"A"}', 3075947502);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 18, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 3335791627);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 19, 'instructor:command-63', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603763800}', 3871545651);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 21, 'instructor:command-64', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603763900}', 1766939823);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 22, 's1:command-65', '{"type":"warmed-up","student":"s1","moves":["tA","vAB1","oA","tC","vCA1","oC"]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up two-leaders","done":true}', 895184321);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 24, 'instructor:command-66', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"NMHPKMQHDGSHPNZBXXGH","at":1767603764100}', 1020296037);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 25, 's1:command-67', '{"type":"posed","quiz":"ticket-1-s1","concept":"voting","seed":"a1a0dc09996d4d0e1337"}', 337698655);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 93, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 2305267415);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 13, 'instructor:command-237', '{"type":"locked","on":true}', 3808089697);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 26, 's1:command-68', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"current-term-refused","source":{"kind":"question","topic":"voting","seed":"a1a0dc09996d4d0e1337","option":"reply-stale"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":8}', 3253512867);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 29, 'instructor:command-69', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"next":{"meeting":1,"section":"B"}}', 2531412977);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 30, '', '{"type":"arrived","student":"s2","token":"b_nYAdWwtV493HikRKnJzAR4JK_KJ_XOa56GJrrocJI"}', 3791787819);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 31, 'instructor:command-70', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603764800}', 304227006);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 33, 'instructor:command-71', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603764900}', 3317047680);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 34, 's2:command-72', '{"type":"warmed-up","student":"s2","moves":["tA","vAB1","oA","tC","vCA1","oC"]}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"warm-up two-leaders","done":true}', 1466848960);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 36, 'instructor:command-73', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603765100}', 527954922);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 37, 's2:command-74', '{"type":"posed","quiz":"ticket-2-s2","concept":"voting","seed":"69a6871ff2cb40adc3af"}', 3524929590);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 38, 's2:command-75', '{"type":"observed","scope":{"meeting":2},"who":"s2","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"69a6871ff2cb40adc3af","option":"reply-granted"},"ticket":true}]}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":8}', 3887357789);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 41, '', '{"type":"visited"}', 3324235556);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 42, '', '{"type":"arrived","student":"s3","token":"xHY38mHQD74zqnu197u-cXmcvuWwp-3GaOBOe948oFE"}
{"type":"went-home","students":["s3"]}', 2917959491);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 44, '', '{"type":"arrived","student":"s3","token":"xHY38mHQD74zqnu197u-cXmcvuWwp-3GaOBOe948oFE"}', 205742737);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 45, 'instructor:command-76', '{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"NVFQCRTZVXTSVRQJBSSQ","at":1767603766000}', 716152219);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 46, 'instructor:command-77', '{"type":"assigned","assignment":1,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":null,"until":null,"required":true}', 396296882);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 47, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766500}', 2094738572);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 48, 'instructor:command-78', '{"type":"assigned","assignment":2,"task":{"kind":"own","count":1,"sealed":true},"questions":[{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"b","explanation":{"text":"","misconceptions":{}}}],"uniform":true,"title":null,"until":null,"required":true}', 1580750806);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 49, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766700}', 1316720902);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 50, 'instructor:command-79', '{"type":"assigned","assignment":3,"task":{"kind":"course","items":["one-general"],"concepts":[]},"uniform":true,"title":null,"until":null,"required":true}', 3741232612);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 51, '', '{"type":"worksheet-begun","assignment":3,"person":"p1","token":"G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20","at":1767603766900}', 372961623);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 52, 'instructor:command-80', '{"type":"assignment-set","assignment":1,"open":true,"until":1767643200000}', 2696129603);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 53, 'instructor:command-81', '{"type":"section-deadline-set","assignment":1,"section":"B","until":1769904000000}', 1684196015);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 54, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"two-leaders"}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 3624044912);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 57, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"raft-workshop"}', 2400041077);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 58, '', '{"type":"posed","quiz":"homework-1-p1","concept":"voting","seed":"a1f11eb9e09303912edb"}', 4013224450);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 59, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"a1f11eb9e09303912edb","option":"reply-granted"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":true}', 619878226);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 62, '', '{"type":"posed","quiz":"homework-2-p1","own":0}', 2508838358);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 63, '', '{"type":"observed","scope":{"assignment":2},"who":"p1","evidence":[{"concept":null,"right":false,"helped":false,"source":{"kind":"own","index":0,"option":"a"}}]}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":true}', 2868605716);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 66, 'instructor:command-82', '{"type":"key-corrected","question":0,"key":"a","keep":true,"assignment":2,"author":{"by":"owner","at":1767603767900}}', 2081079587);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 67, '', '{"type":"attempted","assignment":3,"person":"p1","token":"n8B14NykA8HXy4nmYGHY9xiu34SKB0pXmuETZuqKE-Q","room":"2266FK","role":"A2","at":1767603768000,"lesson":"one-general"}', 3859423525);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 94, 'instructor:command-85', '{"type":"counting-begun"}
{"type":"roomed","room":"VG446H"}
{"type":"placed","student":"s1","place":{"room":"VG446H","seat":"P1","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"VG446H","seat":"P2","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"VG446H","seat":"P3","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"VG446H","seat":"A1","role":"player"}}
{"type":"placed","student":"s7","place":{"room":"VG446H","seat":"A2","role":"player"}}
{"type":"placed","student":"s8","place":{"room":"VG446H","seat":"A3","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ","at":1767603770600}', 4197120444);
INSERT INTO three_armies.log VALUES ('session/yT_bNmMeJYLf', 22, 'm1:command-270', '{"seq":22,"at":3300,"type":"paused"}', 1044576847);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 68, '', '{"type":"enrolled","room":"2266FK","members":{"m2":"p1"}}', 3540037031);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 69, '', '{"type":"played","room":"2266FK","session":"x3XvvnBW1muS","at":1767603768000,"lesson":"one-general","scope":{"assignment":3}}', 3614419004);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 70, '', '{"type":"homework-restarted","assignment":3,"people":["p1"]}', 241057710);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 71, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Lab 1","weight":1,"missingIsZero":false,"outOf":40}}', 892574377);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 72, '', '{"type":"upload-set","upload":{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40}}', 493127529);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 73, '', '{"type":"upload-set","upload":{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40,"gone":true}}', 1923371435);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 74, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Lab 1","weight":1,"missingIsZero":false,"outOf":40}}', 2498036348);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 75, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"实验 1","weight":3,"missingIsZero":true,"outOf":40}}', 3534014461);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 76, '', '{"type":"visited"}', 2528961596);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 77, '', '{"type":"visited"}', 157706146);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 78, '', '{"type":"visited"}', 1165224076);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 79, 'instructor:command-83', '{"type":"meeting-ended","meeting":2,"marks":{"s2":{"participation":100,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"empty-handed"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"next":{"meeting":2,"section":"A"}}', 430697986);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 80, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 555134317);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 81, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 2415960336);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 82, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 1447875584);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 83, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 2239677906);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 84, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 2377675763);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 85, 'instructor:command-84', '{"type":"went-home","students":["s4","s5","s6","s7","s8"]}
{"type":"settled","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"step":0,"slide":0}', 591528879);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 88, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 3002272772);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 89, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 3085711598);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 90, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 3009347061);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 91, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 1752031322);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 92, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 2787154231);
INSERT INTO three_armies.log VALUES ('room/VG446H', 0, '', '{"type":"opened","code":"VG446H","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"NRJPJZ"}
{"type":"joined","member":"m1","token":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs"}', 827197287);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 103, '', '{"type":"enrolled","room":"VG446H","members":{"m2":"s1","m3":"s4","m4":"s5","m5":"s6","m6":"s7","m7":"s8"}}
{"type":"mission-set","room":"VG446H","number":1,"after":null,"campaign":true,"road":"JQCRX","clock":"relaxed"}', 733430691);
INSERT INTO three_armies.log VALUES ('room/VG446H', 2, '', '{"type":"joined","member":"m2","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}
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
{"type":"sat","member":"m7","seat":"A3"}', 1787736159);
INSERT INTO three_armies.log VALUES ('room/VG446H', 14, 'm1:k5jMuVDsWXVO-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"JQCRX","mission":1,"campaign":true}}
{"type":"begun","session":"MGLfQ83Qio7B"}', 1135869714);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"MGLfQ83Qio7B","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"JQCRX","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"09:00","P2":"10:00","P3":"06:00"},{"P1":"05:00","P2":"08:00","P3":"07:00"},{"P1":"07:00","P2":"08:00","P3":"09:00"},{"P1":"05:00","P2":"10:00","P3":"04:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 1787383663);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 105, '', '{"type":"played","room":"VG446H","session":"MGLfQ83Qio7B","at":1767603770600,"scope":{"meeting":3}}', 3203778694);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 169, 'm3:command-86', '{"seq":169,"at":800,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":800,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":800,"type":"sent","letter":{"id":"wpe36qwsym3k","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":800,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":800,"type":"sent","letter":{"id":"bc1f70mwb8n6","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":800,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1914,"fate":"arrive","until":null}
{"seq":175,"at":800,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1846,"fate":"arrive","until":null}
{"seq":176,"at":800,"type":"departed","letter":"wpe36qwsym3k","copy":1,"due":1918,"fate":"arrive","until":null}
{"seq":177,"at":800,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":2022,"fate":"arrive","until":null}
{"seq":178,"at":800,"type":"departed","letter":"bc1f70mwb8n6","copy":1,"due":2688,"fate":"arrive","until":null}', 460020336);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 179, '', '{"seq":179,"at":1846,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 1939782204);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 180, '', '{"seq":180,"at":1914,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 898219595);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 181, '', '{"seq":181,"at":1918,"type":"delivered","letter":"wpe36qwsym3k","copy":1}', 3627127120);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 182, '', '{"seq":182,"at":2022,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 700125821);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 183, '', '{"seq":183,"at":2688,"type":"delivered","letter":"bc1f70mwb8n6","copy":1}', 1504338096);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 184, 'm2:command-88', '{"seq":184,"at":3000,"type":"sent","letter":{"id":"1.13heg9bcggx8","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":3000,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":3000,"type":"departed","letter":"1.13heg9bcggx8","copy":1,"due":4228,"fate":"arrive","until":null}
{"seq":187,"at":3000,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4989,"fate":"arrive","until":null}', 1778122178);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 188, '', '{"seq":188,"at":4228,"type":"delivered","letter":"1.13heg9bcggx8","copy":1}', 2170410998);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 189, '', '{"seq":189,"at":4989,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 3562754507);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 190, 'm5:command-89', '{"seq":190,"at":5100,"type":"answered","by":"A1","re":"1.13heg9bcggx8","notebook":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"1.n39wnjb3m5x6","from":"A1","to":"P1","n":19,"re":"1.13heg9bcggx8","kind":"promise","accepted":{"n":2,"value":"05:00"}}}
{"seq":191,"at":5100,"type":"departed","letter":"1.n39wnjb3m5x6","copy":1,"due":8959,"fate":"arrive","until":null}', 1574273886);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 192, 'm6:command-90', '{"seq":192,"at":5200,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"05:00"}}}
{"seq":193,"at":5200,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9461,"fate":"arrive","until":null}', 3974777866);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 194, '', '{"seq":194,"at":8959,"type":"delivered","letter":"1.n39wnjb3m5x6","copy":1}', 825774092);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 195, '', '{"seq":195,"at":9461,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 4282505906);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 196, 'm2:command-91', '{"seq":196,"at":9800,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"accept","n":19,"value":"05:00"}}
{"seq":197,"at":9800,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"05:00"}}
{"seq":198,"at":9800,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":10939,"fate":"arrive","until":null}
{"seq":199,"at":9800,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10919,"fate":"arrive","until":null}', 564001910);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 200, '', '{"seq":200,"at":10919,"type":"delivered","letter":"1.vyevg48cqg54","copy":1}', 1180384549);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 201, '', '{"seq":201,"at":10939,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 3374000039);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 202, 'm5:command-92', '{"seq":202,"at":11900,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"accepted","value":"05:00"}}
{"seq":203,"at":11900,"type":"galloped","by":"A1","fort":1}
{"seq":204,"at":11900,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":12400,"fate":"arrive","until":null}', 4279640848);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 205, '', '{"seq":205,"at":12400,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 2946218313);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 45, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":25}}', 786228102);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 206, 'm6:command-93', '{"seq":206,"at":12500,"type":"answered","by":"A2","re":"1.vyevg48cqg54","notebook":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"05:00"}}
{"seq":207,"at":12500,"type":"galloped","by":"A2","fort":1}
{"seq":208,"at":12500,"type":"departed","letter":"1.xmzcqszsvrmc","copy":1,"due":13000,"fate":"arrive","until":null}', 22156745);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 209, '', '{"seq":209,"at":13000,"type":"delivered","letter":"1.xmzcqszsvrmc","copy":1}', 742360096);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 210, 'm2:command-94', '{"seq":210,"at":13100,"type":"claimed","by":"P1","n":19,"value":"05:00","evidence":["1.rvnxxrdgpyj7","1.xmzcqszsvrmc"],"fort":1}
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
{"seq":221,"at":13100,"type":"departed","letter":"1.c9k6fex0ym5x","copy":1,"due":14100,"fate":"arrive","until":null}', 915603233);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 222, '', '{"seq":222,"at":14100,"type":"delivered","letter":"1.2znr6d7x40j9","copy":1}
{"seq":223,"at":14100,"type":"delivered","letter":"1.5jcmwswhcbyf","copy":1}
{"seq":224,"at":14100,"type":"delivered","letter":"1.b7skq2wb123r","copy":1}
{"seq":225,"at":14100,"type":"delivered","letter":"1.c9k6fex0ym5x","copy":1}
{"seq":226,"at":14100,"type":"delivered","letter":"1.ynk97ng083vg","copy":1}
{"seq":227,"at":14100,"type":"ordered","fort":1,"army":2,"by":"A2","value":"05:00","standing":true}
{"seq":228,"at":14100,"type":"ordered","fort":1,"army":3,"by":"P3","value":"05:00","standing":true}', 742132806);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 106, 'instructor:command-95', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ","at":1767603785800}', 3143885878);
INSERT INTO three_armies.log VALUES ('room/VG446H', 16, '', '{"type":"over"}', 3886842284);
INSERT INTO three_armies.log VALUES ('session/MGLfQ83Qio7B', 229, '', '{"seq":229,"at":15200,"type":"ended"}', 120314171);
INSERT INTO three_armies.log VALUES ('room/VG446H', 17, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 3433751026);
INSERT INTO three_armies.log VALUES ('room/VG446H', 18, '', '{"type":"scored","session":"MGLfQ83Qio7B","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":15200,"progress":{"taken":1,"of":4,"road":"JQCRX","edition":2}}}', 3214816219);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 107, '', '{"type":"observed","scope":{"meeting":3},"who":"s1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"move","session":"MGLfQ83Qio7B.1","seq":73,"seat":"P1","decision":"move 5","command":{"type":"accept","to":["A1"],"n":19,"value":"05:00"},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":19,"kind":"promise","accepted":{"n":2,"value":"05:00"}},{"from":"A2","n":19,"kind":"promise","accepted":{"n":1,"value":"05:00"}}]}},"ungraded":true},{"concept":"chosen","right":true,"helped":false,"source":{"kind":"move","session":"MGLfQ83Qio7B.1","seq":85,"seat":"P1","decision":"move 7","command":{"type":"claim","n":19,"value":"05:00","evidence":["1.rvnxxrdgpyj7","1.xmzcqszsvrmc"]},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":0,"accepted":null},"letters":[{"from":"A1","n":19,"kind":"promise","accepted":{"n":2,"value":"05:00"}},{"from":"A2","n":19,"kind":"promise","accepted":{"n":1,"value":"05:00"}},{"from":"A1","n":19,"kind":"accepted","value":"05:00"},{"from":"A2","n":19,"kind":"accepted","value":"05:00"}]}},"ungraded":true}]}
{"type":"observed","scope":{"meeting":3},"who":"s6","evidence":[{"concept":"reporting","right":true,"helped":false,"source":{"kind":"move","session":"MGLfQ83Qio7B.1","seq":67,"seat":"A1","decision":"answer 1.13heg9bcggx8","command":{"type":"answer","re":"1.13heg9bcggx8","entry":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"reply":{"id":"1.n39wnjb3m5x6","from":"A1","to":"P1","n":19,"re":"1.13heg9bcggx8","kind":"promise","accepted":{"n":2,"value":"05:00"}}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":2,"accepted":{"n":2,"value":"05:00"}},"letters":[]},"letter":{"id":"1.13heg9bcggx8","from":"P1","to":"A1","kind":"prepare","n":19}},"ungraded":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"MGLfQ83Qio7B.1","seq":79,"seat":"A1","decision":"answer 1.v700bnyfbj8w","command":{"type":"answer","re":"1.v700bnyfbj8w","entry":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"accepted","value":"05:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":19,"accepted":{"n":2,"value":"05:00"}},"letters":[]},"letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"accept","n":19,"value":"05:00"}},"ungraded":true}]}
{"type":"observed","scope":{"meeting":3},"who":"s7","evidence":[{"concept":"reporting","right":true,"helped":false,"source":{"kind":"move","session":"MGLfQ83Qio7B.1","seq":69,"seat":"A2","decision":"answer 1.t9tr877jb51x","command":{"type":"answer","re":"1.t9tr877jb51x","entry":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"05:00"}}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":3,"accepted":{"n":1,"value":"05:00"}},"letters":[]},"letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}},"ungraded":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"MGLfQ83Qio7B.1","seq":82,"seat":"A2","decision":"answer 1.vyevg48cqg54","command":{"type":"answer","re":"1.vyevg48cqg54","entry":{"promised":19,"accepted":{"n":19,"value":"05:00"}},"reply":{"id":"1.xmzcqszsvrmc","from":"A2","to":"P1","n":19,"re":"1.vyevg48cqg54","kind":"accepted","value":"05:00"}},"rule":null,"stopped":false,"held":{"armies":3,"notebook":{"promised":19,"accepted":{"n":1,"value":"05:00"}},"letters":[]},"letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"05:00"}},"ungraded":true}]}
{"type":"participated","scope":{"meeting":3},"who":["s1"],"activity":"game MGLfQ83Qio7B","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s4"],"activity":"game MGLfQ83Qio7B","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s6"],"activity":"game MGLfQ83Qio7B","done":true}
{"type":"participated","scope":{"meeting":3},"who":["s7"],"activity":"game MGLfQ83Qio7B","done":true}
{"type":"marked","session":"MGLfQ83Qio7B"}', 509056041);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 0, '', '{"type":"opened","code":"BETFZN","link":"7JG9s5zP-GZzBUTHc2A81G-FZaAortwTMqTXbZsCLL8","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 4014844152);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 3, 'instructor:command-96', '{"type":"class-named","name":"分布式系统"}', 4036908110);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 4, '', '{"type":"visited"}', 745761450);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 5, 'instructor:command-98', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 670643624);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 6, 'instructor:command-99', '{"type":"meeting-prepared","id":"puzzle","topic":"puzzle","protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"no-report"},{"kind":"end","minutes":null}]}', 2423505495);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 8, 'm4:command-146', '{"type":"sat","member":"m4","seat":"A2"}', 3419729168);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 7, 'instructor:command-100', '{"type":"meeting-prepared","id":"raft","topic":"raft","protocol":"raft","steps":[{"kind":"arrive","minutes":null},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}]}', 3326286348);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 8, 'instructor:command-101', '{"type":"meeting-prepared","id":"march","topic":"march","protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"firstNight":4},{"kind":"end","minutes":null}]}', 18793613);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 9, 'instructor:command-102', '{"type":"meeting-prepared","id":"spare","topic":"spare","protocol":"two-phase-commit","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}', 1337506940);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 10, 'instructor:command-103', '{"type":"meeting-removed","meeting":"spare"}', 3909835249);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 11, 'instructor:command-104', '{"type":"meeting-moved","meeting":"march","before":"raft"}', 2797167991);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 12, 'instructor:command-105', '{"type":"meeting-moved","meeting":"puzzle","before":null}', 3062355811);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 13, 'instructor:command-106', '{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"warm-up","minutes":null,"puzzle":"no-report"},{"kind":"end","minutes":null}],"step":0,"slide":0}
{"type":"topic-set","meeting":1,"topic":"puzzle"}
{"type":"meeting-prepared","id":"puzzle","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"end","minutes":null,"id":"1"}]}', 2229015113);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 16, 'instructor:command-107', '{"type":"topic-set","meeting":1,"topic":"Quorums"}', 941349908);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 17, 'instructor:command-108', '{"type":"meeting-prepared","id":"puzzle","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"vote","minutes":2,"question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true}},{"kind":"warm-up","minutes":3,"puzzle":"no-report"},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"play","minutes":null,"lesson":"first-scene"},{"kind":"end","minutes":null}]}', 4079496995);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 18, '', '{"type":"arrived","student":"s1","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}', 3490263940);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 19, '', '{"type":"arrived","student":"s2","token":"StdodEaKOKBt3b-DBQLStSAuD8tDZUEHeGajIVHsp04"}', 3892607089);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 20, 'instructor:command-109', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"GTVGWXXNCFNVHVPKNTQZ","at":1767603794800}', 877912877);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 22, 's1:command-110', '{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up no-report","done":true}', 3358063959);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 23, 'instructor:command-111', '{"type":"solution-shown","student":null,"attempt":{"moves":["s10","d11","d12","s20","d21","d22"],"at":1,"model":true}}', 4217938222);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 24, 'instructor:command-112', '{"type":"activity-counted","meeting":1,"activity":"warm-up no-report","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up no-report","done":false}', 3426536134);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 26, 'instructor:command-113', '{"type":"activity-counted","meeting":1,"activity":"warm-up no-report","on":true}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up no-report","done":false}
{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true},"s2":{"participation":0,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"firstNight":4},{"kind":"end","minutes":null}],"prepared":"march"}', 3248238496);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 29, '', '{"type":"arrived","student":"s1","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}', 2828320276);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 30, 'instructor:command-114', '{"type":"counting-begun"}
{"type":"roomed","room":"P6SWPK"}
{"type":"placed","student":"s1","place":{"room":"P6SWPK","seat":"P1","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"NDJBHVCHKKWDRMHSSWQR","preview":true,"at":1767603795700}', 1042018380);
INSERT INTO three_armies.log VALUES ('room/P6SWPK', 0, '', '{"type":"opened","code":"P6SWPK","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"BETFZN"}
{"type":"joined","member":"m1","token":"7JG9s5zP-GZzBUTHc2A81G-FZaAortwTMqTXbZsCLL8"}', 3485111565);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 34, '', '{"type":"enrolled","room":"P6SWPK","members":{"m2":"s1"}}
{"type":"mission-set","room":"P6SWPK","number":4,"after":null,"campaign":true,"road":"BDMBX","opening":"1 4"}', 2792232294);
INSERT INTO three_armies.log VALUES ('room/P6SWPK', 2, '', '{"type":"joined","member":"m2","token":"fK3uvpQ8zgORfX56tUFeY1-b-lUcrh0Xks8EWRKXxXw"}
{"type":"sat","member":"m2","seat":"P1"}', 1444853993);
INSERT INTO three_armies.log VALUES ('room/P6SWPK', 4, '', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"road":"BDMBX","mission":4,"campaign":true}}', 2180250148);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 36, 'instructor:command-115', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"NDJBHVCHKKWDRMHSSWQR","at":1767603795800}', 1386666774);
INSERT INTO three_armies.log VALUES ('room/P6SWPK', 5, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 736001449);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 37, 'instructor:command-116', '{"type":"draft-saved","homework":{"title":"Raft","until":1769904000000,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]}},"id":1}', 1390195411);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 38, 'instructor:command-117', '{"type":"draft-saved","homework":{"title":"Raft","until":1769904000000,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]}},"id":2}', 2426373925);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 39, 'instructor:command-118', '{"type":"draft-saved","homework":{"title":null,"until":null,"lesson":"first-scene","own":true},"id":3}', 161509922);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 40, 'instructor:command-119', '{"type":"draft-saved","homework":{"title":"Practice","until":null,"leftOut":true,"lesson":"first-scene","own":true},"replaces":3,"id":4}', 414090649);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 41, 'instructor:command-120', '{"type":"draft-dropped","draft":2}', 3313226836);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 42, 'instructor:command-121', '{"type":"draft-dropped","draft":1}
{"type":"assigned","assignment":1,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":"Raft","until":1769904000000,"required":true}', 1018984171);
INSERT INTO three_armies.log VALUES ('class/BETFZN', 44, '', '{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":20}}', 2674852135);
INSERT INTO three_armies.log VALUES ('class/VNPR4H', 0, '', '{"type":"opened","code":"VNPR4H","link":"bIvcGchTiHtYY1umu-JMY7qJyDWaJu14D3mHgd5k7dU","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 769546379);
INSERT INTO three_armies.log VALUES ('class/VNPR4H', 3, 'instructor:command-122', '{"type":"class-named","name":"分布式系统"}
{"type":"start-set","at":1767603794800}
{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}
{"type":"meeting-prepared","id":"added-0-0","topic":"Quorums","protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"warm-up","minutes":null,"puzzle":"no-report","id":"1"},{"kind":"end","minutes":null,"id":"2"}]}
{"type":"meeting-prepared","id":"added-0-1","topic":"march","protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"missions","minutes":null,"firstNight":4,"id":"1"},{"kind":"end","minutes":null,"id":"2"}]}
{"type":"meeting-prepared","id":"added-0-2","topic":"raft","protocol":"raft","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"ticket","minutes":null,"id":"1"},{"kind":"end","minutes":null,"id":"2"}]}
{"type":"meeting-prepared","id":"added-0-3","topic":null,"protocol":"paxos","steps":[{"kind":"arrive","minutes":null,"id":"0"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true,"id":"1"},{"kind":"vote","minutes":2,"question":{"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":["$f$","$f+1$"],"answer":1,"rich":true},"id":"2"},{"kind":"warm-up","minutes":3,"puzzle":"no-report","id":"3"},{"kind":"missions","minutes":null,"clock":"relaxed","id":"4"},{"kind":"play","minutes":null,"lesson":"first-scene","id":"5"},{"kind":"end","minutes":null,"id":"6"}]}
{"type":"draft-saved","homework":{"title":"Raft","until":1769904000000,"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]}},"id":1}
{"type":"draft-saved","homework":{"title":"Practice","until":null,"leftOut":true,"lesson":"first-scene","own":true},"id":2}
{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false}}
{"type":"upload-set","upload":{"id":"upload_1","title":"Quiz","weight":1,"missingIsZero":false,"outOf":25}}', 2379045583);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 0, '', '{"type":"opened","code":"6KSBPV","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"story":"one-after-another"}}
{"type":"joined","member":"m1","token":"1-BjeygL4pHXEdNmx4oyoOoORzXqi4ZXC7X6MsEtY-Q"}', 3532591823);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 2, 'm1:command-123', '{"type":"sat","member":"m1","seat":"P1"}', 3167274718);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 3, '', '{"type":"joined","member":"m2","token":"HBlRKnnejxfZp8edxImHEuH6LOZuSKm9PFZ7kGJrKk0"}', 2394381027);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 4, 'm2:command-124', '{"type":"sat","member":"m2","seat":"P2"}', 799905652);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 5, '', '{"type":"joined","member":"m3","token":"7vnU3fF-e2_thYUGL1D9TJF8nLTpKsGgjpvVhSl5lbA"}', 435473227);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 6, 'm3:command-125', '{"type":"sat","member":"m3","seat":"A1"}', 3984346031);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 7, '', '{"type":"joined","member":"m4","token":"xDzu5MOHlwgz7XNnJbzzPFvN106ahlQ17hhYEsLztFQ"}', 2775290383);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 8, 'm4:command-126', '{"type":"sat","member":"m4","seat":"A2"}', 3738194917);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 9, '', '{"type":"joined","member":"m5","token":"r1_NRUwdNyv1gOrYQgrlQP-Oc3aOqqwFLXLxoSVQUPs"}', 3418772893);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 10, 'm5:command-127', '{"type":"sat","member":"m5","seat":"A3"}', 3908052043);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 11, 'm1:command-128', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m5","seat":"A3"}
{"type":"manned","seat":"P3","bot":true}
{"type":"begun","session":"TYHOAe1Kv3RT"}', 3816388750);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 0, '', '{"format":"three-armies.record/1","id":"TYHOAe1Kv3RT","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"guided","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"battle":true,"story":"one-after-another","scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1"},{"do":"accept","by":"P1"},{"do":"claim","by":"P1"},{"do":"prepare","by":"P2"},{"do":"claim","by":"P2"}]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":"m5","bot":false}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{}}
{"seq":8,"at":0,"type":"cued","seat":"P1","cue":{"step":0,"task":"prepare"}}', 810305158);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 9, 'm1:command-129', '{"seq":9,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":10,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":11,"at":600,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":12,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":13,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":14,"at":600,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":1100,"fate":"arrive","until":null}', 3471374363);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 15, '', '{"seq":15,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":17,"at":1100,"type":"delivered","letter":"ks4dfn2kw2d2","copy":1}', 3837296530);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 18, 'm3:command-130', '{"seq":18,"at":2200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":19,"at":2200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2700,"fate":"arrive","until":null}', 586557916);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 20, 'm4:command-131', '{"seq":20,"at":2300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":2300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2800,"fate":"arrive","until":null}', 1261777593);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 22, 'm5:command-132', '{"seq":22,"at":2400,"type":"answered","by":"A3","re":"ks4dfn2kw2d2","notebook":{"promised":1,"accepted":null},"reply":{"id":"jpv1ybcc816n","from":"A3","to":"P1","n":1,"re":"ks4dfn2kw2d2","kind":"promise","accepted":null}}
{"seq":23,"at":2400,"type":"departed","letter":"jpv1ybcc816n","copy":1,"due":2900,"fate":"arrive","until":null}', 3548861278);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 24, '', '{"seq":24,"at":2700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 880836334);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 25, '', '{"seq":25,"at":2800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1073322567);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 26, '', '{"seq":26,"at":2900,"type":"delivered","letter":"jpv1ybcc816n","copy":1}
{"seq":27,"at":2900,"type":"stepped","step":1,"say":{}}
{"seq":28,"at":2900,"type":"cued","seat":"P1","cue":{"step":1,"task":"accept","to":["A1","A2","A3"]}}', 1943315866);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 29, 'm1:command-133', '{"seq":29,"at":4000,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":30,"at":4000,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":31,"at":4000,"type":"sent","letter":{"id":"2rqek3pxv7e0","from":"P1","to":"A3","kind":"accept","n":1,"value":"06:00"}}
{"seq":32,"at":4000,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":4500,"fate":"arrive","until":null}
{"seq":33,"at":4000,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":4500,"fate":"arrive","until":null}
{"seq":34,"at":4000,"type":"departed","letter":"2rqek3pxv7e0","copy":1,"due":4500,"fate":"arrive","until":null}', 2952505373);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 35, '', '{"seq":35,"at":4500,"type":"delivered","letter":"2rqek3pxv7e0","copy":1}
{"seq":36,"at":4500,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":37,"at":4500,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 4051075618);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 38, 'm3:command-134', '{"seq":38,"at":5600,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":39,"at":5600,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":6100,"fate":"arrive","until":null}', 3730025022);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 40, 'm4:command-135', '{"seq":40,"at":5700,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":41,"at":5700,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":6200,"fate":"arrive","until":null}', 2642149535);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 42, 'm5:command-136', '{"seq":42,"at":5800,"type":"answered","by":"A3","re":"2rqek3pxv7e0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"yey3tebpyg4c","from":"A3","to":"P1","n":1,"re":"2rqek3pxv7e0","kind":"accepted","value":"06:00"}}
{"seq":43,"at":5800,"type":"departed","letter":"yey3tebpyg4c","copy":1,"due":6300,"fate":"arrive","until":null}', 1444821575);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 44, '', '{"seq":44,"at":6100,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 829192495);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 45, '', '{"seq":45,"at":6200,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 4110473134);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 46, '', '{"seq":46,"at":6300,"type":"delivered","letter":"yey3tebpyg4c","copy":1}
{"seq":47,"at":6300,"type":"stepped","step":2,"say":{}}
{"seq":48,"at":6300,"type":"cued","seat":"P1","cue":{"step":2,"task":"claim"}}', 1840503711);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 49, 'm1:command-137', '{"seq":49,"at":7400,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0","yey3tebpyg4c"]}
{"seq":50,"at":7400,"type":"stepped","step":3,"say":{}}
{"seq":51,"at":7400,"type":"cued","seat":"P2","cue":{"step":3,"task":"prepare"}}', 1673454605);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 52, 'm2:command-138', '{"seq":52,"at":9000,"type":"sent","letter":{"id":"yhsxyxnkq6vb","from":"P2","to":"A1","kind":"prepare","n":2}}
{"seq":53,"at":9000,"type":"sent","letter":{"id":"70y4nqbzzy0k","from":"P2","to":"A2","kind":"prepare","n":2}}
{"seq":54,"at":9000,"type":"sent","letter":{"id":"nexthk92tjzc","from":"P2","to":"A3","kind":"prepare","n":2}}
{"seq":55,"at":9000,"type":"departed","letter":"yhsxyxnkq6vb","copy":1,"due":9500,"fate":"arrive","until":null}
{"seq":56,"at":9000,"type":"departed","letter":"70y4nqbzzy0k","copy":1,"due":9500,"fate":"arrive","until":null}
{"seq":57,"at":9000,"type":"departed","letter":"nexthk92tjzc","copy":1,"due":9500,"fate":"arrive","until":null}', 3147845788);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 58, '', '{"seq":58,"at":9500,"type":"delivered","letter":"70y4nqbzzy0k","copy":1}
{"seq":59,"at":9500,"type":"delivered","letter":"nexthk92tjzc","copy":1}
{"seq":60,"at":9500,"type":"delivered","letter":"yhsxyxnkq6vb","copy":1}', 490921796);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 61, 'm3:command-139', '{"seq":61,"at":10600,"type":"answered","by":"A1","re":"yhsxyxnkq6vb","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"3he2zqwscbh4","from":"A1","to":"P2","n":2,"re":"yhsxyxnkq6vb","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":62,"at":10600,"type":"departed","letter":"3he2zqwscbh4","copy":1,"due":11100,"fate":"arrive","until":null}', 2189182210);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 63, 'm4:command-140', '{"seq":63,"at":10700,"type":"answered","by":"A2","re":"70y4nqbzzy0k","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"8w042wxvf4e9","from":"A2","to":"P2","n":2,"re":"70y4nqbzzy0k","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":64,"at":10700,"type":"departed","letter":"8w042wxvf4e9","copy":1,"due":11200,"fate":"arrive","until":null}', 523110912);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 65, 'm5:command-141', '{"seq":65,"at":10800,"type":"answered","by":"A3","re":"nexthk92tjzc","notebook":{"promised":2,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"19pp3stfzpy7","from":"A3","to":"P2","n":2,"re":"nexthk92tjzc","kind":"promise","accepted":{"n":1,"value":"06:00"}}}
{"seq":66,"at":10800,"type":"departed","letter":"19pp3stfzpy7","copy":1,"due":11300,"fate":"arrive","until":null}', 478630653);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 67, '', '{"seq":67,"at":11100,"type":"delivered","letter":"3he2zqwscbh4","copy":1}', 2831738162);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 68, '', '{"seq":68,"at":11200,"type":"delivered","letter":"8w042wxvf4e9","copy":1}', 2761815471);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 69, '', '{"seq":69,"at":11300,"type":"delivered","letter":"19pp3stfzpy7","copy":1}
{"seq":70,"at":11300,"type":"stepped","step":4,"say":{}}
{"seq":71,"at":11300,"type":"cued","seat":"P2","cue":{"step":4,"task":"claim"}}', 1502043876);
INSERT INTO three_armies.log VALUES ('session/TYHOAe1Kv3RT', 72, 'm2:command-142', '{"seq":72,"at":12400,"type":"claimed","by":"P2","n":1,"value":"06:00","evidence":["3he2zqwscbh4","8w042wxvf4e9","19pp3stfzpy7"]}
{"seq":73,"at":12400,"type":"ended"}', 3881371334);
INSERT INTO three_armies.log VALUES ('room/6KSBPV', 18, '', '{"type":"over"}', 3367418373);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 0, '', '{"type":"opened","code":"6DT82R","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true}}
{"type":"joined","member":"m1","token":"p3ATg-UyZDPl_24B5ewN_H-OPZUAkN1JbDsbyPfgxBs"}', 4110033856);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 2, 'm1:command-143', '{"type":"sat","member":"m1","seat":"P1"}', 2848749611);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 3, '', '{"type":"joined","member":"m2","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}', 606965526);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 4, 'm2:command-144', '{"type":"sat","member":"m2","seat":"P2"}', 984164737);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 5, '', '{"type":"joined","member":"m3","token":"rXr_OZQWfWj_D5btuMdIXbuDmg5zNiymXLmxe5de_js"}', 1557959912);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 6, 'm3:command-145', '{"type":"sat","member":"m3","seat":"A1"}', 4168676698);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 7, '', '{"type":"joined","member":"m4","token":"5U-Ed1qsWJp0uiwcFt-uRomB1zDqnibf0O2OA2eAQzs"}', 3914734643);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 9, 'm1:command-147', '{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"begun","session":"8qeRJGhqOKsT"}', 1436453646);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 0, '', '{"format":"three-armies.record/1","id":"8qeRJGhqOKsT","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 3345372720);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 5, 'm1:command-148', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 753828595);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3064690271);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 11, 'm3:command-149', '{"seq":11,"at":2100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":2100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2600,"fate":"arrive","until":null}', 3508582397);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 13, 'm4:command-150', '{"seq":13,"at":2200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":2200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2700,"fate":"arrive","until":null}', 226787821);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 15, '', '{"seq":15,"at":2600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2487688174);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 16, '', '{"seq":16,"at":2700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3628064029);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 17, 'm1:command-151', '{"seq":17,"at":3800,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":3800,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":3800,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":4300,"fate":"arrive","until":null}
{"seq":20,"at":3800,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":4300,"fate":"arrive","until":null}', 2224706484);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 21, '', '{"seq":21,"at":4300,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":4300,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 1881602715);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 23, 'm3:command-152', '{"seq":23,"at":5400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":5400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":5900,"fate":"arrive","until":null}', 3715034919);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 25, 'm4:command-153', '{"seq":25,"at":5500,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":26,"at":5500,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":6000,"fate":"arrive","until":null}', 3440786355);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 27, '', '{"seq":27,"at":5900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 2612354884);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 28, '', '{"seq":28,"at":6000,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2081429708);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 29, 'm1:command-154', '{"seq":29,"at":7100,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 3956585021);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 30, 'm1:command-155', '{"seq":30,"at":7200,"type":"sent","letter":{"id":"qh2vtk0gzt0m","from":"P1","to":"P2","kind":"announce","value":"06:00"}}
{"seq":31,"at":7200,"type":"departed","letter":"qh2vtk0gzt0m","copy":1,"due":7700,"fate":"arrive","until":null}', 3161424602);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 32, '', '{"seq":32,"at":7700,"type":"delivered","letter":"qh2vtk0gzt0m","copy":1}', 1518760623);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 33, 'm1:command-156', '{"seq":33,"at":7800,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 1448880582);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 34, 'm2:command-157', '{"seq":34,"at":7900,"type":"ordered","army":2,"by":"P2","value":"06:00"}', 2232336555);
INSERT INTO three_armies.log VALUES ('session/8qeRJGhqOKsT', 35, '', '{"seq":35,"at":9400,"type":"ended"}', 2836620444);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 14, '', '{"type":"over"}', 2449925235);
INSERT INTO three_armies.log VALUES ('room/JZGEDT', 0, '', '{"type":"opened","code":"JZGEDT","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[800,1600],"dawn":30000,"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true}}
{"type":"joined","member":"m1","token":"J0U4MrbzV8fngnM8Z9rOEGRqarpnE10PBmCux9KiY7M"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"ZKlMO6M8s3Zg"}', 1659229135);
INSERT INTO three_armies.log VALUES ('session/ZKlMO6M8s3Zg', 0, '', '{"format":"three-armies.record/1","id":"ZKlMO6M8s3Zg","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[800,1600],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000","parent":{"session":"8qeRJGhqOKsT","seq":7}}
{"seq":1,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":4,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":2000,"fate":"arrive","until":null}
{"seq":5,"at":500,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":500,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":500,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":500,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":500,"type":"paused"}', 1788875034);
INSERT INTO three_armies.log VALUES ('room/6DT82R', 15, 'm1:command-158', '{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m3","seat":"P1"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"begun","session":"wF3L-59jVv42"}', 4255467568);
INSERT INTO three_armies.log VALUES ('session/wF3L-59jVv42', 0, '', '{"format":"three-armies.record/1","id":"wF3L-59jVv42","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"battle":true,"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m3","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m4","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}', 121368269);
INSERT INTO three_armies.log VALUES ('session/wF3L-59jVv42', 5, 'm3:command-159', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":8,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 101058687);
INSERT INTO three_armies.log VALUES ('session/wF3L-59jVv42', 9, '', '{"seq":9,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3424148288);
INSERT INTO three_armies.log VALUES ('session/wF3L-59jVv42', 11, 'm1:command-160', '{"seq":11,"at":2100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":2100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2600,"fate":"arrive","until":null}', 75437367);
INSERT INTO three_armies.log VALUES ('session/wF3L-59jVv42', 13, 'm2:command-161', '{"seq":13,"at":2200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":2200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":2700,"fate":"arrive","until":null}', 704771962);
INSERT INTO three_armies.log VALUES ('session/wF3L-59jVv42', 15, '', '{"seq":15,"at":2600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 255453188);
INSERT INTO three_armies.log VALUES ('session/wF3L-59jVv42', 16, '', '{"seq":16,"at":2700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1128345335);
INSERT INTO three_armies.log VALUES ('session/wF3L-59jVv42', 17, 'm1:command-162', '{"seq":17,"at":3800,"type":"paused"}', 3832646596);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 0, '', '{"type":"opened","code":"2MRTT9","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}
{"type":"joined","member":"m1","token":"zbTaTXDnCCIPD4nduMMvGUOUJJzoznwASCCXczmp8cw"}', 2506214197);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 2, 'm1:command-163', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 2307487732);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 3, '', '{"type":"joined","member":"m2","token":"PD9NZmgfXCPwNbKbkTj9oWVSGmQvWc9fnVPebgGToog"}', 1682494306);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 4, '', '{"type":"joined","member":"m3","token":"eOCpv1xWt3Og2MhpD8H5A-2rgxOxuKVf2ildPtAALfM"}', 1634990938);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 5, '', '{"type":"joined","member":"m4","token":"fQaVQ8hLa8ntZQxaZ3UOrKhvVzk8r4FgFqCxUlvE8SU"}', 2131294229);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 6, '', '{"type":"joined","member":"m5","token":"EqOtWjUnkOG1L7F18ZlkbnPXIsqxQiZwle8FHJtmA1A"}', 3666074702);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 7, 'm2:command-164', '{"type":"sat","member":"m2","seat":"P1"}', 333860777);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 8, 'm3:command-166', '{"type":"sat","member":"m3","seat":"A1"}', 1411231372);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 9, 'm4:command-167', '{"type":"sat","member":"m4","seat":"A2"}', 1890653511);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 10, 'm5:command-168', '{"type":"commanded","member":"m5"}', 3157315081);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 11, 'm1:command-169', '{"type":"manned","seat":"P2","bot":true}', 467761987);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 12, 'm1:command-170', '{"type":"begun","session":"23n54713JNyx"}', 852760969);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 0, '', '{"format":"three-armies.record/1","id":"23n54713JNyx","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 2428898774);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 5, 'm2:command-171', '{"seq":5,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":8,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}', 928008012);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 9, '', '{"seq":9,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3710320428);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 11, 'm3:command-172', '{"seq":11,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 3739570464);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 13, 'm4:command-173', '{"seq":13,"at":1300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1800,"fate":"arrive","until":null}', 4057297509);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 15, '', '{"seq":15,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2438223810);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 16, '', '{"seq":16,"at":1800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2096785275);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 17, 'm2:command-174', '{"seq":17,"at":1900,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1900,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1900,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2400,"fate":"arrive","until":null}
{"seq":20,"at":1900,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 958259114);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 21, '', '{"seq":21,"at":2400,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 3618082085);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 23, 'm3:command-175', '{"seq":23,"at":2500,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2500,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3000,"fate":"arrive","until":null}', 1572906688);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 25, '', '{"seq":25,"at":3000,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 4007182900);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 26, 'm4:command-176', '{"seq":26,"at":3100,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3100,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3600,"fate":"arrive","until":null}', 2542015746);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 28, '', '{"seq":28,"at":3600,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2048311965);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 29, 'm2:command-177', '{"seq":29,"at":3700,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 2657403762);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 30, 'm2:command-178', '{"seq":30,"at":3800,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3800,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4300,"fate":"arrive","until":null}', 1776580292);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 32, 'm5:command-179', '{"seq":32,"at":3900,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":5300,"fate":"arrive","until":null}', 513109077);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 33, 'm5:command-180', '{"seq":33,"at":4000,"type":"departed","letter":"e2rbpwwq12cw","copy":2,"due":5800,"fate":"arrive","until":null}', 4091527724);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 34, 'm5:command-181', '{"seq":34,"at":4100,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":null,"fate":"arrive","until":null}', 895874775);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 35, 'm5:command-182', '{"seq":35,"at":4200,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}', 221494850);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 37, 'm5:command-183', '{"seq":37,"at":4300,"type":"captured","letter":"e2rbpwwq12cw","copy":2}', 679680104);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 38, 'm4:command-184', '{"seq":38,"at":4400,"type":"wrote","by":"A2","notebook":{"promised":1,"accepted":null}}', 492267942);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 39, 'm2:command-185', '{"seq":39,"at":4500,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 1425311971);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 40, 'm1:command-186', '{"seq":40,"at":4600,"type":"paused"}', 1867753736);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 41, 'm1:command-188', '{"seq":41,"at":4600,"type":"resumed"}', 737234223);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 42, 'm1:command-189', '{"seq":42,"at":4700,"type":"dawn","ends":5700}', 3365001137);
INSERT INTO three_armies.log VALUES ('session/23n54713JNyx', 43, '', '{"seq":43,"at":5700,"type":"ended"}', 3338043812);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 13, '', '{"type":"over"}', 1781454341);
INSERT INTO three_armies.log VALUES ('room/2MRTT9', 14, 'm1:command-190', '{"type":"released"}', 2148937143);
INSERT INTO three_armies.log VALUES ('room/NFRKF8', 0, '', '{"type":"opened","code":"NFRKF8","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":60000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"v9024qCnVyj4ZYybeVPV8sYJJbYTRAohMLg5U4ZqJ-A"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"yggs3U5AwyKb"}', 693973777);
INSERT INTO three_armies.log VALUES ('session/yggs3U5AwyKb', 0, '', '{"format":"three-armies.record/1","id":"yggs3U5AwyKb","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","parent":{"session":"23n54713JNyx","seq":7}}
{"seq":1,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":4,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":5,"at":600,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":600,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":600,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":600,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":600,"type":"paused"}', 440703715);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 0, '', '{"type":"opened","code":"PM36C2","settings":{"armies":2,"acceptRule":"seed","tent":"separate","wishes":["06:00","07:00"],"level":"guided","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"EzxNu9EE_XHXsaHcKI0O3hCUVkKRUIZOBf6K54RMPF8"}', 2075567764);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 2, '', '{"type":"joined","member":"m2","token":"lqk-5-bMCZRdvP655v8Xljdt3MtGNZL3QICZmFzk7UM"}', 4262286738);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 3, '', '{"type":"joined","member":"m3","token":"Fe1jjLQGfeeNDtXWRM4dYmUbLo56SI1n7jeqTIzdTqs"}', 562306868);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 4, 'm3:command-191', '{"type":"sat","member":"m3","seat":"P1"}', 2498594826);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 5, 'm3:command-192', '{"type":"stood","member":"m3"}', 3012234501);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 6, 'm3:command-193', '{"type":"left","member":"m3"}', 1631089669);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 7, 'm1:command-194', '{"type":"sat","member":"m1","seat":"P1"}', 1586725326);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 8, 'm2:command-195', '{"type":"sat","member":"m2","seat":"A1"}', 2325612901);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 9, 'm1:command-196', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 3942549664);
INSERT INTO three_armies.log VALUES ('room/PM36C2', 11, 'm1:command-197', '{"type":"begun","session":"ZdM2vkCDG_Fm"}', 1630907029);
INSERT INTO three_armies.log VALUES ('session/ZdM2vkCDG_Fm', 0, '', '{"format":"three-armies.record/1","id":"ZdM2vkCDG_Fm","armies":2,"acceptRule":"seed","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"guided","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3435545676);
INSERT INTO three_armies.log VALUES ('session/ZdM2vkCDG_Fm', 5, 'm1:command-198', '{"seq":5,"at":200,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":200,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":700,"fate":"arrive","until":null}', 3301780773);
INSERT INTO three_armies.log VALUES ('session/ZdM2vkCDG_Fm', 7, '', '{"seq":7,"at":700,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1203805453);
INSERT INTO three_armies.log VALUES ('session/ZdM2vkCDG_Fm', 8, 'm1:command-200', '{"seq":8,"at":900,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":900,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1400,"fate":"arrive","until":null}', 41565281);
INSERT INTO three_armies.log VALUES ('session/ZdM2vkCDG_Fm', 10, 'm1:command-201', '{"seq":10,"at":1000,"type":"paused"}', 3217094236);
INSERT INTO three_armies.log VALUES ('class/94XT32', 0, '', '{"type":"opened","code":"94XT32","link":"qF4p9GBNI0emJlUieAoZi7J7W1XPBlJAp3YOxLNCUsY","passphrase":"qA_rk4xxFHzL2InpKUkhKw.sHG9eBqngAZJva_zUiVJaLYe5RDhxS5nNm2jXKcEDrY","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1034836932);
INSERT INTO three_armies.log VALUES ('class/94XT32', 2, '', '{"type":"link-added","link":"StkB7NEqZHLw9hoEIdhBHHKixvxrzvqWPTx9cnlpslo"}', 1067282977);
INSERT INTO three_armies.log VALUES ('class/94XT32', 3, '', '{"type":"relinked","link":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1401103025);
INSERT INTO three_armies.log VALUES ('class/94XT32', 4, 'instructor:command-202', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 3330719765);
INSERT INTO three_armies.log VALUES ('class/94XT32', 5, 'instructor:command-203', '{"type":"kept","days":90}', 1913503465);
INSERT INTO three_armies.log VALUES ('class/94XT32', 6, '', '{"type":"arrived","student":"s1","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}', 1357234640);
INSERT INTO three_armies.log VALUES ('class/94XT32', 7, '', '{"type":"arrived","student":"s2","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}', 3115197357);
INSERT INTO three_armies.log VALUES ('class/94XT32', 8, '', '{"type":"arrived","student":"s3","token":"TDAS3O2H1P_AvoKm1J-JdwIdnf468s4upSykf0mDMns"}', 663194229);
INSERT INTO three_armies.log VALUES ('class/94XT32', 9, 'instructor:command-204', '{"type":"deleted","who":["s3"]}', 3888271106);
INSERT INTO three_armies.log VALUES ('class/94XT32', 10, 'instructor:command-205', '{"type":"roomed","room":"FEMXKX"}
{"type":"placed","student":"s1","place":{"room":"FEMXKX","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"FEMXKX","seat":"P2","role":"player"}}', 3975287411);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 0, '', '{"type":"opened","code":"FEMXKX","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"94XT32"}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 897338082);
INSERT INTO three_armies.log VALUES ('class/94XT32', 13, '', '{"type":"enrolled","room":"FEMXKX","members":{"m2":"s1","m3":"s2"}}', 2585576154);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 2, '', '{"type":"joined","member":"m2","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}
{"type":"joined","member":"m3","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 74820080);
INSERT INTO three_armies.log VALUES ('class/94XT32', 14, 'instructor:command-206', '{"type":"placed","student":"s2","place":null}', 3478852241);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 6, '', '{"type":"left","member":"m3"}', 3403168863);
INSERT INTO three_armies.log VALUES ('class/94XT32', 15, 'instructor:command-207', '{"type":"placed","student":"s1","place":{"room":"FEMXKX","seat":"A1","role":"player"}}', 1570418595);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 7, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"A1"}', 194978520);
INSERT INTO three_armies.log VALUES ('class/94XT32', 16, 'instructor:command-208', '{"type":"placed","student":"s2","place":{"room":"FEMXKX","seat":"P1","role":"player"}}', 1870367691);
INSERT INTO three_armies.log VALUES ('class/94XT32', 17, '', '{"type":"enrolled","room":"FEMXKX","members":{"m4":"s2"}}', 1969568339);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 9, '', '{"type":"joined","member":"m4","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m4","seat":"P1"}', 1549826635);
INSERT INTO three_armies.log VALUES ('class/94XT32', 18, 'instructor:command-209', '{"type":"placed","student":"s1","place":{"room":"FEMXKX","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"FEMXKX","seat":"A1","role":"player"}}', 1305685228);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 11, '', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m4"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}', 2780927016);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 15, 'm1:command-210', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 1271634812);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 17, 'm1:command-211', '{"type":"begun","session":"jHKPKdIejYfe"}', 4164011124);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 0, '', '{"format":"three-armies.record/1","id":"jHKPKdIejYfe","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3209739024);
INSERT INTO three_armies.log VALUES ('class/94XT32', 20, '', '{"type":"played","room":"FEMXKX","session":"jHKPKdIejYfe","at":1767603846300,"scope":{"meeting":1}}', 1734307933);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 5, 'm2:command-212', '{"seq":5,"at":400,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":400,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":900,"fate":"arrive","until":null}', 3108352072);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 7, '', '{"seq":7,"at":900,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 4199773994);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 8, 'm4:command-213', '{"seq":8,"at":1000,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1000,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1500,"fate":"arrive","until":null}', 3887534694);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 10, 'm2:command-214', '{"seq":10,"at":1100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}
{"seq":11,"at":1100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":1600,"fate":"arrive","until":null}', 3984175498);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 12, '', '{"seq":12,"at":1500,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2613395473);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 13, '', '{"seq":13,"at":1600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 424898568);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 14, 'm4:command-215', '{"seq":14,"at":1700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}}
{"seq":15,"at":1700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":2200,"fate":"arrive","until":null}', 1875571164);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 12, 'instructor:command-236', '{"type":"assignment-dropped","assignment":1}', 1189090672);
INSERT INTO three_armies.log VALUES ('class/94XT32', 21, 'instructor:command-216', '{"type":"frozen","ask":1,"rooms":["FEMXKX"],"truths":{"FEMXKX":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":null,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"FEMXKX":{"session":"jHKPKdIejYfe","seq":15}}}', 2043366310);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 18, '', '{"type":"frozen","still":false}', 3436217267);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 16, '', '{"seq":16,"at":1900,"type":"paused"}', 3131390576);
INSERT INTO three_armies.log VALUES ('class/94XT32', 22, 's2:command-217', '{"type":"guessed","ask":1,"student":"s2","guess":{"chosen":false,"value":null,"open":true,"known":[]},"grades":{"chosen":"right","value":null,"open":"lucky","known":null}}', 1561233982);
INSERT INTO three_armies.log VALUES ('class/94XT32', 23, 's1:command-218', '{"type":"guessed","ask":1,"student":"s1","guess":{"chosen":true,"value":"06:00","open":false,"known":["P1"]},"grades":{"chosen":"wrong","value":"wrong","open":"wrong","known":"wrong"}}', 2391073898);
INSERT INTO three_armies.log VALUES ('session/jHKPKdIejYfe', 17, 'm1:command-219', '{"seq":17,"at":1900,"type":"ended"}', 2782985571);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 19, '', '{"type":"over"}', 2322380286);
INSERT INTO three_armies.log VALUES ('class/94XT32', 24, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"progress","right":true,"helped":false,"source":{"kind":"move","session":"jHKPKdIejYfe","seq":10,"seat":"P1","decision":"move 1","command":{"type":"prepare","to":["A1"],"n":3},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"jHKPKdIejYfe","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"jHKPKdIejYfe","seq":14,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game jHKPKdIejYfe","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game jHKPKdIejYfe","done":true}
{"type":"marked","session":"jHKPKdIejYfe"}', 3286304561);
INSERT INTO three_armies.log VALUES ('class/94XT32', 29, 'instructor:command-220', '{"type":"shown","ask":1}', 2640137498);
INSERT INTO three_armies.log VALUES ('room/FEMXKX', 20, '', '{"type":"thawed"}', 708626662);
INSERT INTO three_armies.log VALUES ('class/94XT32', 30, 'instructor:command-221', '{"type":"thawed","ask":1}', 1550008031);
INSERT INTO three_armies.log VALUES ('class/94XT32', 31, 'instructor:command-222', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 4129637240);
INSERT INTO three_armies.log VALUES ('class/94XT32', 32, 'instructor:command-223', '{"type":"assigned","assignment":1,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}},"own":true,"title":"Week 3","until":null,"required":true}', 2857414810);
INSERT INTO three_armies.log VALUES ('class/94XT32', 33, 'instructor:command-224', '{"type":"assignment-set","assignment":1,"open":true,"until":1769904000000}', 388841056);
INSERT INTO three_armies.log VALUES ('class/94XT32', 34, '', '{"type":"attempted","assignment":1,"person":"p1","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI","room":"FZGY4H","role":"A1","at":1767603849900}', 1507868721);
INSERT INTO three_armies.log VALUES ('room/FZGY4H', 0, '', '{"type":"opened","code":"FZGY4H","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"94XT32","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1963429733);
INSERT INTO three_armies.log VALUES ('class/94XT32', 35, '', '{"type":"enrolled","room":"FZGY4H","members":{"m2":"p1"}}', 1757192785);
INSERT INTO three_armies.log VALUES ('room/FZGY4H', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"BOfwjUTI6ma5"}', 4063085716);
INSERT INTO three_armies.log VALUES ('session/BOfwjUTI6ma5', 0, '', '{"format":"three-armies.record/1","id":"BOfwjUTI6ma5","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1300290560);
INSERT INTO three_armies.log VALUES ('class/94XT32', 36, '', '{"type":"played","room":"FZGY4H","session":"BOfwjUTI6ma5","at":1767603849900,"lesson":"first-promise","scope":{"assignment":1}}', 383671111);
INSERT INTO three_armies.log VALUES ('session/BOfwjUTI6ma5', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 2191229755);
INSERT INTO three_armies.log VALUES ('session/BOfwjUTI6ma5', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2603885898);
INSERT INTO three_armies.log VALUES ('room/FZGY4H', 8, 'm2:command-225', '{"type":"replied","question":0,"answer":false,"seq":7}', 3334614557);
INSERT INTO three_armies.log VALUES ('session/BOfwjUTI6ma5', 8, 'm2:command-226', '{"seq":8,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 1346530479);
INSERT INTO three_armies.log VALUES ('session/BOfwjUTI6ma5', 10, 'm2:command-227', '{"seq":10,"at":2400,"type":"dawn","ends":2900}', 3925177091);
INSERT INTO three_armies.log VALUES ('session/BOfwjUTI6ma5', 11, '', '{"seq":11,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 832632949);
INSERT INTO three_armies.log VALUES ('session/BOfwjUTI6ma5', 12, '', '{"seq":12,"at":2900,"type":"ended"}', 456113734);
INSERT INTO three_armies.log VALUES ('room/FZGY4H', 9, '', '{"type":"over"}', 2813881477);
INSERT INTO three_armies.log VALUES ('class/94XT32', 37, '', '{"type":"scored","room":"FZGY4H","result":{"lasted":2900,"outcome":"undecided","goals":[true,true],"broken":[],"answers":["right"],"acted":true,"ended":1767603852800}}', 1696163872);
INSERT INTO three_armies.log VALUES ('class/94XT32', 38, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"BOfwjUTI6ma5","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"BOfwjUTI6ma5 0","option":"false"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"BOfwjUTI6ma5"}', 1509312526);
INSERT INTO three_armies.log VALUES ('class/94XT32', 42, '', '{"type":"attempted","assignment":1,"person":"p2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ","room":"SZHJ9P","role":"A1","at":1767603852900}', 388756616);
INSERT INTO three_armies.log VALUES ('room/SZHJ9P', 0, '', '{"type":"opened","code":"SZHJ9P","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"94XT32","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 3093780291);
INSERT INTO three_armies.log VALUES ('class/94XT32', 43, '', '{"type":"enrolled","room":"SZHJ9P","members":{"m2":"p2"}}', 3063259785);
INSERT INTO three_armies.log VALUES ('room/SZHJ9P', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"CNS10mLl5Hjq"}', 4066161113);
INSERT INTO three_armies.log VALUES ('session/CNS10mLl5Hjq', 0, '', '{"format":"three-armies.record/1","id":"CNS10mLl5Hjq","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1913057393);
INSERT INTO three_armies.log VALUES ('class/94XT32', 44, '', '{"type":"played","room":"SZHJ9P","session":"CNS10mLl5Hjq","at":1767603852900,"lesson":"first-promise","scope":{"assignment":1}}', 3709269028);
INSERT INTO three_armies.log VALUES ('session/CNS10mLl5Hjq', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 1544169136);
INSERT INTO three_armies.log VALUES ('session/CNS10mLl5Hjq', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1445586679);
INSERT INTO three_armies.log VALUES ('session/CNS10mLl5Hjq', 8, 'm2:command-228', '{"seq":8,"at":2200,"type":"dawn","ends":2700}', 2482635601);
INSERT INTO three_armies.log VALUES ('session/CNS10mLl5Hjq', 9, '', '{"seq":9,"at":2700,"type":"ended"}', 4096917194);
INSERT INTO three_armies.log VALUES ('room/SZHJ9P', 8, '', '{"type":"over"}', 2106124466);
INSERT INTO three_armies.log VALUES ('class/94XT32', 45, '', '{"type":"scored","room":"SZHJ9P","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603855600}}', 2809370321);
INSERT INTO three_armies.log VALUES ('class/94XT32', 46, '', '{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}
{"type":"marked","session":"CNS10mLl5Hjq"}', 562037266);
INSERT INTO three_armies.log VALUES ('class/94XT32', 49, '', '{"type":"attempted","assignment":1,"person":"p3","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU","room":"MS5ENN","role":"A1","at":1767603855700}', 1817376132);
INSERT INTO three_armies.log VALUES ('room/MS5ENN', 0, '', '{"type":"opened","code":"MS5ENN","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"94XT32","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1614104414);
INSERT INTO three_armies.log VALUES ('class/94XT32', 50, '', '{"type":"enrolled","room":"MS5ENN","members":{"m2":"p3"}}', 2277376696);
INSERT INTO three_armies.log VALUES ('room/MS5ENN', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"GfDfj6avjic2"}', 2821579299);
INSERT INTO three_armies.log VALUES ('class/94XT32', 51, '', '{"type":"played","room":"MS5ENN","session":"GfDfj6avjic2","at":1767603855700,"lesson":"first-promise","scope":{"assignment":1}}', 181543076);
INSERT INTO three_armies.log VALUES ('room/MS5ENN', 8, '', '{"type":"over"}', 3357734478);
INSERT INTO three_armies.log VALUES ('class/94XT32', 52, '', '{"type":"scored","room":"MS5ENN","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603858400}}', 2085282701);
INSERT INTO three_armies.log VALUES ('class/94XT32', 53, '', '{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework end","done":false}
{"type":"marked","session":"GfDfj6avjic2"}', 1942488027);
INSERT INTO three_armies.log VALUES ('room/MS5ENN', 9, '', '{"type":"cleared"}', 1752353653);
INSERT INTO three_armies.log VALUES ('class/94XT32', 56, '', '{"type":"erased","session":"GfDfj6avjic2"}', 889891370);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 0, '', '{"type":"opened","code":"2RA5Z8","link":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1781994722);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 2, '', '{"type":"arrived","student":"s1","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 1975981138);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 3, 'instructor:command-230', '{"type":"roomed","room":"ZVTQEJ"}
{"type":"placed","student":"s1","place":{"room":"ZVTQEJ","seat":"P1","role":"player"}}', 4227233647);
INSERT INTO three_armies.log VALUES ('room/ZVTQEJ', 0, '', '{"type":"opened","code":"ZVTQEJ","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"2RA5Z8"}
{"type":"joined","member":"m1","token":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA"}', 1323505169);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 5, '', '{"type":"enrolled","room":"ZVTQEJ","members":{"m2":"s1"}}', 2900864171);
INSERT INTO three_armies.log VALUES ('room/ZVTQEJ', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}
{"type":"sat","member":"m2","seat":"P1"}', 1612430722);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 6, 'instructor:command-231', '{"type":"round","round":2}
{"type":"placed","student":"s1","place":{"room":"ZVTQEJ","seat":"P2","role":"player"}}', 4267345472);
INSERT INTO three_armies.log VALUES ('room/ZVTQEJ', 4, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"P2"}', 2386361860);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 8, 'instructor:command-232', '{"type":"unroomed","room":"ZVTQEJ"}', 151123486);
INSERT INTO three_armies.log VALUES ('room/ZVTQEJ', 6, '', '{"type":"left","member":"m2"}
{"type":"rekeyed","member":"m1","token":""}', 3296701582);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 9, 'instructor:command-233', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 3539198535);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 10, 'instructor:command-234', '{"type":"lesson-dropped","lesson":"first-promise"}', 1646287662);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 11, 'instructor:command-235', '{"type":"assigned","assignment":1,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"guided","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-officer","title":{"en":"One officer","zh":"一个参谋"},"minutes":4,"idea":{"en":"An officer proposes a time in two phases, and each phase needs only a majority of the generals.","zh":"提议进攻时间要分两个阶段，每个阶段只要多数将军答应就够了。"},"before":[{"en":"Officer 1 wants to attack at 06:00, but the generals must accept it.","zh":"参谋1想在 06:00 进攻。要将军们批准才行。"},{"en":"First comes “prepare”: the officer sends a number and asks for promises.","zh":"参谋先送出编号，请将军们承诺。这叫 prepare。"},{"en":"Then comes “accept”: with two promises, the officer sends the time.","zh":"拿到两个承诺，参谋再送出时间。这叫 commit。"}],"after":[{"en":"The prepare letter did two jobs. It asked the generals what they had already accepted (nothing yet), and it got them to promise to refuse lower numbers. Only then did the accept letter ask them to accept a time.","zh":"prepare 做了两件事：问清将军以前接受过什么（这次什么也没有）；让将军从此拒绝更小的编号。commit 才让将军接受进攻时间。"},{"en":"In each phase, two of the three generals were enough. It doesn’t matter if the third is slow or their messenger is captured.","zh":"每个阶段，三个将军里有两个就够了。第三个慢一点，或者信被截获，都不要紧。"}],"seats":["P1","A2"],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"P1":{"en":"Phase 1: tap a number to ask for promises.","zh":"第一阶段：点一个编号，请将军们承诺。"}}},{"do":"accept","by":"P1","reach":["A2","A3"],"say":{"P1":{"en":"Phase 2: the two promises report no earlier time, so you may tap your own to propose it.","zh":"第二阶段：这两个承诺都没有报告以前的时间，所以你可以点自己的时间来提议。"}}},{"do":"claim","by":"P1","say":{"P1":{"en":"A time is chosen once a majority accept it under one number. Count the acceptances, then tap “is chosen”.","zh":"多数将军在同一个编号下接受了某个时间，它就选定了。数一数有几位接受了，再点“已选定”。"}}},{"do":"announce","by":"P1","say":{"P1":{"en":"Only you have the proof, so the other armies depend on your announcement. Your own army needs your order to attack.","zh":"证据只在你手里，别的军队全靠你的通告。你自己的军队，还等着你下令进攻。"}}},{"do":"ask","topic":"majorities"}]},"decisions":[{"by":"P1","act":"claim"},{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"O1","text":{"en":"Send accept letters only after a majority of the generals have promised that same number.","zh":"多数将军承诺了这个编号之后，才能 commit。"}},{"cites":"G2","text":{"en":"A general writes the number down before promising it. Anything that isn’t written down is forgotten.","zh":"将军先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"chosen","text":{"en":"A time is chosen the moment a majority of the generals have accepted it under the same number, even if nobody knows it yet.","zh":"多数将军接受了同一个编号和进攻时间，那一刻它就选定了，哪怕还没有人知道。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"required":true}', 1424997267);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 14, 'instructor:command-238', '{"type":"planned","steps":[{"kind":"arrive","minutes":5},{"kind":"end","minutes":5}]}', 1312321947);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 15, 'instructor:command-239', '{"type":"stepped","step":1,"at":1767603860200}', 362880149);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 16, 'instructor:command-240', '{"type":"wall-held","scene":"code"}', 2786705016);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 17, '', '{"type":"rekeyed","student":"s1","token":"tthrrjkOs10AYsTFZFnv7c2kTAmpeiT49xxgj54G6Cc"}', 514522139);
INSERT INTO three_armies.log VALUES ('class/2RA5Z8', 18, 's1:command-241', '{"type":"withdrew","student":"s1","asks":true}', 1406483062);
INSERT INTO three_armies.log VALUES ('room/PVY8N9', 0, '', '{"type":"opened","code":"PVY8N9","settings":{"armies":2,"acceptRule":"textbook","tent":"shared","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"dD2NT1dA18lymu0vJVR6sloNtrHb9l2Ba1Kt33mPp8E"}', 2156895192);
INSERT INTO three_armies.log VALUES ('room/PVY8N9', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 2273517703);
INSERT INTO three_armies.log VALUES ('room/PVY8N9', 3, 'm1:command-242', '{"type":"paced","speed":2}', 3779694341);
INSERT INTO three_armies.log VALUES ('room/PVY8N9', 4, 'm1:command-243', '{"type":"left","member":"m2","removed":true}', 2886931717);
INSERT INTO three_armies.log VALUES ('class/94XT32', 57, 'instructor:command-244', '{"type":"collecting","on":true}', 595494038);
INSERT INTO three_armies.log VALUES ('class/94XT32', 58, 's1:command-246', '{"type":"handed-in","key":"080e6a67d06c2eb766c62099","student":"s1","sheet":{"lessons":{"crossing":{"times":2,"best":1,"goals":2}},"mistakes":{"G1":1}}}', 4075856242);
INSERT INTO three_armies.log VALUES ('class/94XT32', 59, '', '{"type":"visited"}', 118566034);
INSERT INTO three_armies.log VALUES ('class/94XT32', 60, '', '{"type":"listed","only":true}', 1479098742);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 0, '', '{"type":"opened","code":"3K8XXQ","link":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1136964112);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 2, '', '{"type":"arrived","student":"s1","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}', 968987781);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 3, 'instructor:command-247', '{"type":"roomed","room":"7DVGD4"}
{"type":"placed","student":"s1","place":{"room":"7DVGD4","seat":"P1","role":"player"}}', 3593800008);
INSERT INTO three_armies.log VALUES ('room/7DVGD4', 0, '', '{"type":"opened","code":"7DVGD4","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"3K8XXQ"}
{"type":"joined","member":"m1","token":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o"}', 833770037);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 5, '', '{"type":"enrolled","room":"7DVGD4","members":{"m2":"s1"}}', 4293974128);
INSERT INTO three_armies.log VALUES ('room/7DVGD4', 2, '', '{"type":"joined","member":"m2","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}
{"type":"sat","member":"m2","seat":"P1"}', 2089116892);
INSERT INTO three_armies.log VALUES ('room/7DVGD4', 4, 'm1:command-248', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 1998569664);
INSERT INTO three_armies.log VALUES ('room/7DVGD4', 7, 'm1:command-249', '{"type":"begun","session":"H-ql4pcCMyTG"}', 1113582530);
INSERT INTO three_armies.log VALUES ('session/H-ql4pcCMyTG', 0, '', '{"format":"three-armies.record/1","id":"H-ql4pcCMyTG","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3431367542);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 6, '', '{"type":"played","room":"7DVGD4","session":"H-ql4pcCMyTG","at":1767603863400,"scope":{"meeting":1}}', 4211462590);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 7, 'instructor:command-250', '{"type":"frozen","ask":1,"rooms":["7DVGD4"],"truths":{"7DVGD4":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":true,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"7DVGD4":{"session":"H-ql4pcCMyTG","seq":4}}}', 604956100);
INSERT INTO three_armies.log VALUES ('room/7DVGD4', 8, '', '{"type":"frozen","still":false}', 1216787889);
INSERT INTO three_armies.log VALUES ('session/H-ql4pcCMyTG', 5, '', '{"seq":5,"at":100,"type":"paused"}', 4193564101);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 8, 'instructor:command-251', '{"type":"closed","ask":1}', 2388536510);
INSERT INTO three_armies.log VALUES ('room/7DVGD4', 9, '', '{"type":"thawed"}', 2618547620);
INSERT INTO three_armies.log VALUES ('session/H-ql4pcCMyTG', 6, '', '{"seq":6,"at":100,"type":"resumed"}
{"seq":7,"at":100,"type":"dawn","ends":1100}', 2065560480);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 0, '', '{"type":"opened","code":"GRFZD4","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"p20x5ij0aQrivOSaLY-AHnrcBpcwaSQKNcxA5YSjce4"}', 208378000);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 2, 'm1:command-252', '{"type":"sat","member":"m1","seat":"P1"}', 4122421025);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 3, '', '{"type":"joined","member":"m2","token":"fpvWcZIDPHDeUjj-dWWHxr_Ap-SuY-33LWsyCFOU0r8"}', 1938944118);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 4, '', '{"type":"joined","member":"m3","token":"EhuHiRmHRFVeFoJ2VfjY6jPG7cpVWvPAIhmzYtA7NaY"}', 4126757322);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 5, '', '{"type":"joined","member":"m4","token":"WBTdpRBYpv_uuTmCyU8G8rCQcGgD21xPLsuWpOB4RtE"}', 2955404737);
INSERT INTO three_armies.log VALUES ('session/H-ql4pcCMyTG', 8, '', '{"seq":8,"at":1100,"type":"ended"}', 4289719470);
INSERT INTO three_armies.log VALUES ('room/7DVGD4', 10, '', '{"type":"over"}', 3675708843);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 9, '', '{"type":"shown","ask":1}', 2711224209);
INSERT INTO three_armies.log VALUES ('class/3K8XXQ', 10, '', '{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game H-ql4pcCMyTG","done":false}
{"type":"marked","session":"H-ql4pcCMyTG"}', 3982872816);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 6, 'm2:command-253', '{"type":"sat","member":"m2","seat":"A1"}', 3440593414);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 7, 'm3:command-254', '{"type":"sat","member":"m3","seat":"A2","program":true}', 3030938639);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 8, 'm4:command-255', '{"type":"commanded","member":"m4"}', 2234334620);
INSERT INTO three_armies.log VALUES ('room/GRFZD4', 9, 'm1:command-256', '{"type":"begun","session":"z2yLbaq4_W5v"}', 1136615377);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"z2yLbaq4_W5v","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false,"program":true}', 2568960292);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 4, 'm1:command-257', '{"seq":4,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare"}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":7,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 2380930264);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 8, '', '{"seq":8,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":9,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 1796646868);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 10, 'm2:command-258', '{"seq":10,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"prepared"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":11,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 579879387);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 12, 'm3:command-259', '{"seq":12,"at":1200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"state":"prepared"},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","kind":"yes","re":"hpzt2x6tgen5"}}
{"seq":13,"at":1200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1700,"fate":"arrive","until":null}', 4156444514);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 14, 'm4:command-260', '{"seq":14,"at":1300,"type":"crashed","seat":"A1","due":31300}', 4191217935);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 15, 'm4:command-262', '{"seq":15,"at":1500,"type":"recovered","seat":"A1"}', 1954610783);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 16, '', '{"seq":16,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2783681406);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 256149917);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 18, 'm1:command-263', '{"seq":18,"at":2100,"type":"wrote","by":"P1","notebook":{"state":"committed"}}', 4064728314);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 19, 'm1:command-264', '{"seq":19,"at":2200,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"commit"}}
{"seq":20,"at":2200,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"commit"}}
{"seq":21,"at":2200,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2700,"fate":"arrive","until":null}
{"seq":22,"at":2200,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2700,"fate":"arrive","until":null}', 228010360);
INSERT INTO three_armies.log VALUES ('session/z2yLbaq4_W5v', 23, 'm1:command-265', '{"seq":23,"at":2300,"type":"paused"}', 4171460495);
INSERT INTO three_armies.log VALUES ('room/CBJQ9S', 0, '', '{"type":"opened","code":"CBJQ9S","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[600,1200],"dawn":30000,"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"lesson":{"id":"one-general"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]}}}
{"type":"joined","member":"m1","token":"curilbfNFEN1MjdvYuqBufqmEWteOFyqWcIVGEdaLp8"}', 1444124090);
INSERT INTO three_armies.log VALUES ('room/CBJQ9S', 2, 'm1:command-266', '{"type":"sat","member":"m1","seat":"A2"}', 1083178462);
INSERT INTO three_armies.log VALUES ('room/CBJQ9S', 3, 'm1:command-267', '{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}', 2820258019);
INSERT INTO three_armies.log VALUES ('room/CBJQ9S', 8, 'm1:command-268', '{"type":"begun","session":"yT_bNmMeJYLf"}', 1139796449);
INSERT INTO three_armies.log VALUES ('session/yT_bNmMeJYLf', 0, '', '{"format":"three-armies.record/1","id":"yT_bNmMeJYLf","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[600,1200],"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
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
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 2072937106);
INSERT INTO three_armies.log VALUES ('session/yT_bNmMeJYLf', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 2087642936);
INSERT INTO three_armies.log VALUES ('session/yT_bNmMeJYLf', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 3879133136);
INSERT INTO three_armies.log VALUES ('session/yT_bNmMeJYLf', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1927785676);
INSERT INTO three_armies.log VALUES ('session/yT_bNmMeJYLf', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 1311155001);
INSERT INTO three_armies.log VALUES ('session/yT_bNmMeJYLf', 20, 'm1:command-269', '{"seq":20,"at":3200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":3200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":4038,"fate":"arrive","until":null}', 3689326466);
INSERT INTO three_armies.log VALUES ('room/84SXHX', 0, '', '{"type":"opened","code":"84SXHX","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"night":300000,"mission":1,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"cRrFE1TZZs4Clb1xZZmBUu-_MPHKT0RwyneskdizmW4"}', 185838477);
INSERT INTO three_armies.log VALUES ('room/84SXHX', 2, 'm1:command-271', '{"type":"sat","member":"m1","seat":"P1"}', 3831165337);
INSERT INTO three_armies.log VALUES ('room/84SXHX', 3, 'm1:command-272', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 2416362585);
INSERT INTO three_armies.log VALUES ('room/84SXHX', 6, 'm1:command-273', '{"type":"begun","session":"m4ESH4P4hPTM"}', 27812098);
INSERT INTO three_armies.log VALUES ('session/m4ESH4P4hPTM', 0, '', '{"format":"three-armies.record/1","id":"m4ESH4P4hPTM","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"mission":1,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":1000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 526691417);
INSERT INTO three_armies.log VALUES ('session/m4ESH4P4hPTM', 5, 'm1:command-274', '{"seq":5,"at":200,"type":"dawn","ends":700}', 685628833);
INSERT INTO three_armies.log VALUES ('session/m4ESH4P4hPTM', 6, '', '{"seq":6,"at":700,"type":"ended"}', 3706494510);
INSERT INTO three_armies.log VALUES ('room/84SXHX', 7, '', '{"type":"over"}', 4184704581);
INSERT INTO three_armies.log VALUES ('room/84SXHX', 8, 'm1:command-275', '{"type":"lingered"}', 2154736336);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 0, '', '{"type":"opened","code":"K85FKB","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]}
{"type":"tickets-graded","from":1}', 2469090654);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 3, '', '{"type":"passphrase-set","passphrase":"Vwbp3GuBPYTseNbsC7CEFQ.TPzgensEQxpCWzkX7uAbHR9Q0hRleVPEFlg8Ivrl7VM"}', 2697468699);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 4, '', '{"type":"visited"}', 4288743057);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 5, '', '{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}', 3918694813);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 6, '', '{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 2064964109);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 7, '', '{"type":"visited"}', 2227143794);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 8, 'instructor:command-276', '{"type":"stepped","step":1,"at":1767603873400}', 3773966896);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 9, 'instructor:command-277', '{"type":"slide-shown","slide":2}', 2047050805);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 10, 'instructor:command-278', '{"type":"stepped","step":2,"at":1767603873600}', 384633080);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 11, 's1:command-279', '{"type":"warmed-up","student":"s1","moves":["s10","d11","d12","s20","d21","d22"]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up","done":true}', 1608239668);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 13, 'instructor:command-280', '{"type":"solution-shown","student":"s1"}', 3080216795);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 14, 'instructor:command-281', '{"type":"roomed","room":"Y3WS2E"}
{"type":"placed","student":"s1","place":{"room":"Y3WS2E","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"Y3WS2E","seat":"P2","role":"player"}}', 3470404844);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 0, '', '{"type":"opened","code":"Y3WS2E","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"K85FKB"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 4240593007);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 17, '', '{"type":"enrolled","room":"Y3WS2E","members":{"m2":"s1","m3":"s2"}}', 1214658673);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 1525970480);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 18, 'instructor:command-282', '{"type":"placed","student":"s1","place":null}', 3766835724);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 6, '', '{"type":"left","member":"m2"}', 3687822089);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 19, 'instructor:command-283', '{"type":"placed","student":"s2","place":{"room":"Y3WS2E","seat":"A1","role":"player"}}', 561303933);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 7, '', '{"type":"stood","member":"m3"}
{"type":"sat","member":"m3","seat":"A1"}', 87083155);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 20, 'instructor:command-284', '{"type":"placed","student":"s1","place":{"room":"Y3WS2E","seat":"P1","role":"player"}}', 184080564);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 21, '', '{"type":"enrolled","room":"Y3WS2E","members":{"m4":"s1"}}', 104943615);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 9, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 1193502656);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 22, 'instructor:command-285', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up","done":false}
{"type":"stepped","step":3,"at":1767603874400}', 119211624);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 11, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"hGP1FpYMqoJP"}', 4071693178);
INSERT INTO three_armies.log VALUES ('session/hGP1FpYMqoJP', 0, '', '{"format":"three-armies.record/1","id":"hGP1FpYMqoJP","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2550891312);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 24, '', '{"type":"played","room":"Y3WS2E","session":"hGP1FpYMqoJP","at":1767603874400,"scope":{"meeting":1}}', 4228419792);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 14, 'm4:command-286', '{"type":"aided","member":"m4","aid":{"type":"stopped","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"}},"seq":4}', 1965200501);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 15, 'm4:command-287', '{"type":"aided","member":"m4","aid":{"type":"helped","re":null},"seq":4}', 1998638581);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 130, 'instructor:command-397', '{"type":"column-counted","column":"homework_2","on":false}', 2969098419);
INSERT INTO three_armies.log VALUES ('session/hGP1FpYMqoJP', 5, 'm4:command-288', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}', 4182955158);
INSERT INTO three_armies.log VALUES ('session/hGP1FpYMqoJP', 7, '', '{"seq":7,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 246354213);
INSERT INTO three_armies.log VALUES ('session/hGP1FpYMqoJP', 8, 'm3:command-289', '{"seq":8,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 1870015746);
INSERT INTO three_armies.log VALUES ('session/hGP1FpYMqoJP', 10, '', '{"seq":10,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2755061355);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 16, '', '{"type":"over"}', 3340587572);
INSERT INTO three_armies.log VALUES ('session/hGP1FpYMqoJP', 11, '', '{"seq":11,"at":1700,"type":"ended"}', 2159021797);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 25, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"hGP1FpYMqoJP","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"hGP1FpYMqoJP","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game hGP1FpYMqoJP","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game hGP1FpYMqoJP","done":true}
{"type":"marked","session":"hGP1FpYMqoJP"}', 335868281);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 30, 'instructor:command-290', '{"type":"stepped","step":4,"at":1767603876100}
{"type":"discussion-opened","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"hGP1FpYMqoJP","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false},"since":1767603876100}', 2484349455);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 32, 's1:command-291', '{"type":"discussion-voted","student":"s1","option":"count-1"}', 1028973274);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 33, 's2:command-292', '{"type":"discussion-voted","student":"s2","option":"count-0"}', 3591029258);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 34, 'instructor:command-293', '{"type":"discussion-advanced","stage":"talk"}', 1548738172);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 35, 'instructor:command-294', '{"type":"discussion-advanced","stage":"second-vote"}', 4102026449);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 36, 's2:command-295', '{"type":"discussion-voted","student":"s2","option":"count-1"}', 40695899);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 37, 'instructor:command-296', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2"],"done":false}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2"],"done":true}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}}]}', 1096333340);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 41, 'instructor:command-297', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"hGP1FpYMqoJP","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"since":1767603878500}', 2197222504);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 42, 'instructor:command-298', '{"type":"stepped","step":5,"at":1767603878600}', 683184337);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 43, 's1:command-299', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"944776e297a7689b7878"}', 1086141113);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 44, 's1:command-300', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":5}', 840898630);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 47, 's1:command-301', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"6e36fdf4e9f8e312bc1c"}', 2863445805);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 48, 's1:command-302', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"6e36fdf4e9f8e312bc1c","option":"notebook-7-7-09:00"},"ticket":true}]}', 1283358952);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 49, 's1:command-303', '{"type":"posed","quiz":"ticket-1-s1","concept":"choosing","seed":"3155b901705a4227e5fa"}', 1212070416);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 50, 's1:command-304', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"own-value","source":{"kind":"question","topic":"choosing","seed":"3155b901705a4227e5fa","option":"any-time"},"ticket":true}]}', 3262760315);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 51, 's2:command-305', '{"type":"posed","quiz":"ticket-1-s2","concept":"promising","seed":"95ec31cd7db35012cfed"}', 451682767);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 131, 'instructor:command-398', '{"type":"links-required","on":true}
{"type":"signed-out","people":null}', 2642059839);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 52, 's2:command-306', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"95ec31cd7db35012cfed","option":"reject-2-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 447524021);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 54, 's2:command-307', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"1c9fd29eab0726ed232e"}', 4162501700);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 55, 's2:command-308', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"},"ticket":true}]}', 4284230025);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 56, 'instructor:command-309', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"ticket","done":false}
{"type":"stepped","step":6,"at":1767603880200}', 280851089);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 58, 'instructor:command-310', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"incomplete":true},"s2":{"participation":75,"understanding":0,"incomplete":true}},"steps":[{"kind":"arrive","minutes":1},{"kind":"warm-up","minutes":2},{"kind":"missions","minutes":10},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":1}]}', 806568310);
INSERT INTO three_armies.log VALUES ('room/Y3WS2E', 17, '', '{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"rekeyed","member":"m1","token":""}', 1569587423);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 59, 'instructor:command-311', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}]}', 1474797902);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 61, 'instructor:command-312', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 1708419090);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 62, '', '{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}', 476240704);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 63, '', '{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 2476466287);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 64, 'instructor:command-313', '{"type":"roomed","room":"E7H3ZP"}
{"type":"placed","student":"s1","place":{"room":"E7H3ZP","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"E7H3ZP","seat":"A1","role":"player"}}', 2433119675);
INSERT INTO three_armies.log VALUES ('room/E7H3ZP', 0, '', '{"type":"opened","code":"E7H3ZP","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"K85FKB"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1079659129);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 67, '', '{"type":"enrolled","room":"E7H3ZP","members":{"m2":"s1","m3":"s2"}}', 1294011405);
INSERT INTO three_armies.log VALUES ('room/E7H3ZP', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}', 3362416093);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 68, 'instructor:command-314', '{"type":"placed","student":"s1","place":null}', 2748044838);
INSERT INTO three_armies.log VALUES ('room/E7H3ZP', 6, '', '{"type":"left","member":"m2"}', 3387913118);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 69, 'instructor:command-315', '{"type":"placed","student":"s2","place":{"room":"E7H3ZP","seat":"A1","role":"player"}}', 1951800553);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 70, 'instructor:command-316', '{"type":"placed","student":"s1","place":{"room":"E7H3ZP","seat":"P1","role":"player"}}', 3092140923);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 71, '', '{"type":"enrolled","room":"E7H3ZP","members":{"m4":"s1"}}', 2903231726);
INSERT INTO three_armies.log VALUES ('room/E7H3ZP', 7, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 691177651);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 72, 'instructor:command-317', '{"type":"stepped","step":1,"at":1767603881300}', 2072564827);
INSERT INTO three_armies.log VALUES ('room/E7H3ZP', 9, 'm1:round-2-fill m1:round-2-start', '{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"HPglp_dSKFyi"}', 403402736);
INSERT INTO three_armies.log VALUES ('session/HPglp_dSKFyi', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"HPglp_dSKFyi","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2270502731);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 73, '', '{"type":"played","room":"E7H3ZP","session":"HPglp_dSKFyi","at":1767603881300,"scope":{"meeting":2}}', 3112553848);
INSERT INTO three_armies.log VALUES ('session/HPglp_dSKFyi', 4, 'm4:command-318', '{"seq":4,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 967576059);
INSERT INTO three_armies.log VALUES ('session/HPglp_dSKFyi', 6, '', '{"seq":6,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2235487335);
INSERT INTO three_armies.log VALUES ('session/HPglp_dSKFyi', 7, 'm3:command-319', '{"seq":7,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"working"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":8,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 1148450638);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 74, 'instructor:command-320', '{"type":"stepped","step":2,"at":1767603882300}', 213717435);
INSERT INTO three_armies.log VALUES ('session/HPglp_dSKFyi', 9, '', '{"seq":9,"at":1000,"type":"dawn","ends":2000}', 1222690838);
INSERT INTO three_armies.log VALUES ('session/HPglp_dSKFyi', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 750117);
INSERT INTO three_armies.log VALUES ('session/HPglp_dSKFyi', 11, '', '{"seq":11,"at":2000,"type":"ended"}', 3561763);
INSERT INTO three_armies.log VALUES ('room/E7H3ZP', 11, '', '{"type":"over"}', 2925891872);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 18, 'instructor:command-338', '{"type":"stepped","step":3,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603899500}
{"type":"discussion-opened","question":{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},"origin":null}', 1589925286);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 20, 's1:command-339', '{"type":"discussion-voted","student":"s1","option":"b"}', 2840075162);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 21, 's2:command-340', '{"type":"discussion-voted","student":"s2","option":"a"}', 2053876124);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 75, '', '{"type":"observed","scope":{"meeting":2},"who":"s2","evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"HPglp_dSKFyi","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"held":{"armies":2,"notebook":{"state":"working"},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}]}
{"type":"participated","scope":{"meeting":2},"who":["s1"],"activity":"game HPglp_dSKFyi","done":true}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"game HPglp_dSKFyi","done":true}
{"type":"marked","session":"HPglp_dSKFyi"}', 3571188810);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 79, 'instructor:command-321', '{"type":"graded-by","mark":"participation"}', 2633894802);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 80, 'instructor:command-322', '{"type":"assigned","assignment":1,"task":{"kind":"questions","concepts":["choosing"],"count":2},"uniform":true,"title":null,"until":null,"required":true}', 3927915718);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 81, 'instructor:command-323', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":null,"until":null,"required":true}', 1948986882);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 82, 'instructor:command-324', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 2617944523);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 83, 'instructor:command-325', '{"type":"assigned","assignment":3,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null,"required":true}', 2326576876);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 84, 'instructor:command-326', '{"type":"assigned","assignment":4,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general who promises a number must refuse every lower one.","zh":"将军承诺了一个编号，从此就要拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own letters, and remember only what you write in your notebook.","zh":"你只看得到送到手里的信，只记得住写进记录本的事。"},{"en":"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.","zh":"prepare 信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"A promise rules out lower numbers, but not higher ones.","zh":"承诺只挡住更小的编号，不挡更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"required":true}', 3326576854);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 85, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767603884500}', 3758213935);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 86, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767603884600}', 4192022728);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 87, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"1bd87b5531b4ef543aa8"}', 1187463523);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 88, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"1bd87b5531b4ef543aa8","option":"time-04:00"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 882904276);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 91, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"6e871e359140a5cc79d0"}', 90574168);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 92, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 1350245480);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 95, '', '{"type":"attempted","assignment":3,"person":"p1","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs","room":"NQ2DEW","role":"A1","at":1767603885100}', 2716860666);
INSERT INTO three_armies.log VALUES ('room/NQ2DEW', 0, '', '{"type":"opened","code":"NQ2DEW","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"K85FKB","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 2246926108);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 96, '', '{"type":"enrolled","room":"NQ2DEW","members":{"m2":"p1"}}', 2012327611);
INSERT INTO three_armies.log VALUES ('room/NQ2DEW', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"Y5iBm3Dixyrm"}', 3612799810);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 22, 'instructor:command-341', '{"type":"discussion-advanced","stage":"talk"}', 802751031);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 23, 'instructor:command-342', '{"type":"discussion-advanced","stage":"first-vote"}', 2521233638);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 0, '', '{"format":"three-armies.record/1","id":"Y5iBm3Dixyrm","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 3884652749);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 97, '', '{"type":"played","room":"NQ2DEW","session":"Y5iBm3Dixyrm","at":1767603885100,"lesson":"first-scene","scope":{"assignment":3}}', 293318949);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 2015751126);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 944834688);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3743405258);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 15, 'm2:command-327', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 3334998724);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 823179487);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 20, 'm2:command-328', '{"seq":20,"at":2300,"type":"chose","seat":"A1","step":1,"option":"yes"}
{"seq":21,"at":2300,"type":"stepped","step":2,"say":{}}
{"seq":22,"at":2300,"type":"crashed","seat":"A2"}
{"seq":23,"at":2300,"type":"stepped","step":3,"say":{}}
{"seq":24,"at":2300,"type":"recovered","seat":"A2"}
{"seq":25,"at":2300,"type":"stepped","step":4,"say":{}}
{"seq":26,"at":2300,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":27,"at":2300,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":28,"at":2300,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2800,"fate":"arrive","until":null}
{"seq":29,"at":2300,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 1118246617);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 30, '', '{"seq":30,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}
{"seq":31,"at":2400,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":32,"at":2400,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":2500,"fate":"arrive","until":null}', 2965849674);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 33, '', '{"seq":33,"at":2500,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3283790318);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 34, '', '{"seq":34,"at":2800,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 2357201743);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 35, 'm2:command-329', '{"seq":35,"at":3400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":36,"at":3400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3900,"fate":"arrive","until":null}', 2105509004);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 37, '', '{"seq":37,"at":3900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}
{"seq":38,"at":3900,"type":"stepped","step":5,"say":{}}
{"seq":39,"at":3900,"type":"cued","seat":"A1","cue":{"step":5,"task":"ask","topic":"is-chosen"}}', 1143812324);
INSERT INTO three_armies.log VALUES ('session/Y5iBm3Dixyrm', 40, 'm2:command-330', '{"seq":40,"at":4500,"type":"chose","seat":"A1","step":5,"option":"cannot-tell"}
{"seq":41,"at":4500,"type":"ended"}', 1743798389);
INSERT INTO three_armies.log VALUES ('room/NQ2DEW', 8, '', '{"type":"over"}', 66305336);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 98, '', '{"type":"scored","room":"NQ2DEW","result":{"lasted":4500,"outcome":"consensus","goals":[true,true,false],"broken":[],"answers":["right","wrong"],"acted":true,"ended":1767603889600}}', 1947665650);
INSERT INTO three_armies.log VALUES ('room/5JCB5C', 0, '', '{"type":"opened","code":"5JCB5C","settings":{"armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"lesson":{"id":"one-general"}},"class":"K85FKB","attempt":4}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 2831696423);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 107, '', '{"type":"enrolled","room":"5JCB5C","members":{"m2":"p1"}}', 3437623784);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 99, '', '{"type":"observed","scope":{"assignment":3},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"Y5iBm3Dixyrm","seq":15,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"Y5iBm3Dixyrm 1","option":null}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"Y5iBm3Dixyrm 1","option":"yes"}},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"Y5iBm3Dixyrm","seq":35,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"Y5iBm3Dixyrm 5","option":null}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"Y5iBm3Dixyrm 5","option":"cannot-tell"}}]}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"Y5iBm3Dixyrm"}', 3506111423);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 103, '', '{"type":"attempted","assignment":3,"person":"p2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI","room":"EYXEKW","role":"A1","at":1767603891200}', 2807567880);
INSERT INTO three_armies.log VALUES ('room/EYXEKW', 0, '', '{"type":"opened","code":"EYXEKW","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"K85FKB","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 2089883871);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 104, '', '{"type":"enrolled","room":"EYXEKW","members":{"m2":"p2"}}', 513539611);
INSERT INTO three_armies.log VALUES ('room/EYXEKW', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"PLEt-zvAHsAX"}', 3542828505);
INSERT INTO three_armies.log VALUES ('session/PLEt-zvAHsAX', 0, '', '{"format":"three-armies.record/1","id":"PLEt-zvAHsAX","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 3385959532);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 105, '', '{"type":"played","room":"EYXEKW","session":"PLEt-zvAHsAX","at":1767603891200,"lesson":"first-scene","scope":{"assignment":3}}', 1948124293);
INSERT INTO three_armies.log VALUES ('session/PLEt-zvAHsAX', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 3007966267);
INSERT INTO three_armies.log VALUES ('session/PLEt-zvAHsAX', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 450366062);
INSERT INTO three_armies.log VALUES ('session/PLEt-zvAHsAX', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 4254520868);
INSERT INTO three_armies.log VALUES ('session/PLEt-zvAHsAX', 15, 'm2:command-331', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 3478881088);
INSERT INTO three_armies.log VALUES ('session/PLEt-zvAHsAX', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 3613787001);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 106, '', '{"type":"attempted","assignment":4,"person":"p1","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms","room":"5JCB5C","role":"A2","at":1767603893600}', 4085037156);
INSERT INTO three_armies.log VALUES ('room/5JCB5C', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"4zYS0DGDzNad"}', 2612615449);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 6, 'm3:command-409', '{"type":"sat","member":"m3","seat":"A2"}', 3436203457);
INSERT INTO three_armies.log VALUES ('session/4zYS0DGDzNad', 0, '', '{"format":"three-armies.record/1","id":"4zYS0DGDzNad","armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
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
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 1664719518);
INSERT INTO three_armies.log VALUES ('class/K85FKB', 108, '', '{"type":"played","room":"5JCB5C","session":"4zYS0DGDzNad","at":1767603893600,"lesson":"one-general","scope":{"assignment":4}}', 2322256462);
INSERT INTO three_armies.log VALUES ('session/4zYS0DGDzNad', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 3614348983);
INSERT INTO three_armies.log VALUES ('session/4zYS0DGDzNad', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 767946910);
INSERT INTO three_armies.log VALUES ('session/4zYS0DGDzNad', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 256586252);
INSERT INTO three_armies.log VALUES ('session/4zYS0DGDzNad', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 864697849);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 0, '', '{"type":"opened","code":"VMDGEY","link":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc","passphrase":"HVHnEAlVSkfkAITkN2OPIA.NPJZmhj-7YWFGxOj5ThJMZn_yw-2udNs3_uZ6AQFW4o","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1952878584);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 2, 'instructor:command-332', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 3810521342);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 3, 'instructor:command-333', '{"type":"planned","steps":[{"kind":"arrive","minutes":4,"id":"0"},{"kind":"play","minutes":10,"lesson":null,"id":"2"},{"kind":"discuss","minutes":7,"id":"4"},{"kind":"play","minutes":9,"lesson":"all-at-once","id":"5"},{"kind":"discuss","minutes":8,"id":"7"},{"kind":"end","minutes":4,"id":"8"}],"step":0}
{"type":"planned","steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"brief","minutes":3,"id":"brief","slideNotes":{"problem":"Begin with the two generals."}},{"kind":"slides","minutes":5,"id":"own","title":"Quorums","notes":"Go slowly.","slides":["# Quorums","- 多数派"]},{"kind":"vote","minutes":2,"id":"vote","question":{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"}},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket","questions":[{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"},{"text":"突袭之后还剩下什么？","options":["记录本","什么都没有"],"answer":1}]},{"kind":"end","minutes":null,"id":"end"}],"step":0,"slide":0}', 1031858330);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 5, '', '{"type":"visited"}', 2295315322);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 6, '', '{"type":"visited"}', 4090575257);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 7, '', '{"type":"visited"}', 1812707847);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 8, '', '{"type":"arrived","student":"s1","token":"aiEiWA4QwZQrqp612RAQwIDT_JQSoBEiiIH3o9frS1A"}
{"type":"went-home","students":["s1"]}', 2765288592);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 10, '', '{"type":"arrived","student":"s2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}', 3666591037);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 11, '', '{"type":"arrived","student":"s3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}', 3547455593);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 12, '', '{"type":"arrived","student":"s1","token":"aiEiWA4QwZQrqp612RAQwIDT_JQSoBEiiIH3o9frS1A"}', 1738871708);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 13, 'instructor:command-334', '{"type":"counting-begun"}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603899100}', 171440673);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 15, 'instructor:command-335', '{"type":"slide-shown","slide":2,"beat":1}', 3586957799);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 16, 'instructor:command-336', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603899300}', 827557049);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 17, 'instructor:command-337', '{"type":"slide-shown","slide":1}', 3213831171);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 78, 's2:command-380', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"0849c2c38f9bcf636c12","option":"accepted-4-4-06:00"},"ticket":true}]}', 1531427941);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 24, 'instructor:command-343', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"participated","scope":{"meeting":1},"activity":"vote 1","who":["s1","s2"],"done":true}
{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"vote","discussion":1,"option":"b"}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"vote","discussion":1,"option":"a"}}]}', 1866527570);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 28, 'instructor:command-344', '{"type":"roomed","room":"4WFPNN"}
{"type":"placed","student":"s2","place":{"room":"4WFPNN","seat":"P1","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"4WFPNN","seat":"P2","role":"player"}}
{"type":"placed","student":"s1","place":{"room":"4WFPNN","seat":"A1","role":"player"}}', 403006851);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 0, '', '{"type":"opened","code":"4WFPNN","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"VMDGEY"}
{"type":"joined","member":"m1","token":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc"}', 194856860);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 32, '', '{"type":"enrolled","room":"4WFPNN","members":{"m2":"s2","m3":"s3","m4":"s1"}}', 151926367);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 2, '', '{"type":"joined","member":"m2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"joined","member":"m3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"joined","member":"m4","token":"aiEiWA4QwZQrqp612RAQwIDT_JQSoBEiiIH3o9frS1A"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"A1"}', 2639521595);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 33, 'instructor:command-345', '{"type":"placed","student":"s1","place":null}', 1297627471);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 8, '', '{"type":"left","member":"m4"}', 1490404644);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 34, 'instructor:command-346', '{"type":"placed","student":"s2","place":null}', 2321039170);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 9, '', '{"type":"left","member":"m2"}', 2911026236);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 35, 'instructor:command-347', '{"type":"placed","student":"s3","place":null}', 338664925);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 10, '', '{"type":"left","member":"m3"}', 3317670636);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 36, 'instructor:command-348', '{"type":"placed","student":"s1","place":{"room":"4WFPNN","seat":"P1","role":"player"}}', 1144920638);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 37, '', '{"type":"enrolled","room":"4WFPNN","members":{"m5":"s1"}}', 2557096263);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 11, '', '{"type":"joined","member":"m5","token":"aiEiWA4QwZQrqp612RAQwIDT_JQSoBEiiIH3o9frS1A"}
{"type":"sat","member":"m5","seat":"P1"}', 3451796965);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 38, 'instructor:command-349', '{"type":"placed","student":"s2","place":{"room":"4WFPNN","seat":"A1","role":"player"}}', 1099876969);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 39, '', '{"type":"enrolled","room":"4WFPNN","members":{"m6":"s2"}}', 2147607728);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 13, '', '{"type":"joined","member":"m6","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"sat","member":"m6","seat":"A1"}', 2926675389);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 40, 'instructor:command-350', '{"type":"placed","student":"s3","place":{"room":"4WFPNN","seat":"A2","role":"player"}}', 3992271382);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 41, '', '{"type":"enrolled","room":"4WFPNN","members":{"m7":"s3"}}', 1711020375);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 15, '', '{"type":"joined","member":"m7","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"sat","member":"m7","seat":"A2"}', 1269940137);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 42, 'instructor:command-351', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":4,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603900900}', 2907828460);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 17, '', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 2353598894);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 18, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"begun","session":"IuMT1JJ_THfR"}', 3302631998);
INSERT INTO three_armies.log VALUES ('session/IuMT1JJ_THfR', 0, '', '{"format":"three-armies.record/1","id":"IuMT1JJ_THfR","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m6","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m7","bot":false}', 359442012);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 44, '', '{"type":"played","room":"4WFPNN","session":"IuMT1JJ_THfR","at":1767603900900,"scope":{"meeting":1}}', 772431573);
INSERT INTO three_armies.log VALUES ('session/IuMT1JJ_THfR', 5, 'm5:command-352', '{"seq":5,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 2709193947);
INSERT INTO three_armies.log VALUES ('session/IuMT1JJ_THfR', 7, '', '{"seq":7,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 780933117);
INSERT INTO three_armies.log VALUES ('session/IuMT1JJ_THfR', 8, 'm6:command-353', '{"seq":8,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 3419224567);
INSERT INTO three_armies.log VALUES ('session/IuMT1JJ_THfR', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 4070311332);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 45, 'instructor:command-354', '{"type":"stepped","step":5,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603902400}', 553616964);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 20, '', '{"type":"over"}', 2443565910);
INSERT INTO three_armies.log VALUES ('session/IuMT1JJ_THfR', 11, '', '{"seq":11,"at":1500,"type":"ended"}', 3070183373);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 75, 's2:command-378', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"86bcbcdf6a545c99efb5","option":"reject-2-1-07:00"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 905264811);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 77, 's2:command-379', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"0849c2c38f9bcf636c12"}', 4292612172);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 79, 's2:command-381', '{"type":"posed","quiz":"ticket-1-s2","concept":"choosing","seed":"80f1865b29ad09ad20f2"}', 123840308);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 46, '', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"IuMT1JJ_THfR","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game IuMT1JJ_THfR","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game IuMT1JJ_THfR","done":true}
{"type":"activity-counted","meeting":1,"activity":"game","on":true}
{"type":"marked","session":"IuMT1JJ_THfR"}', 2308068121);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 51, 'instructor:command-356', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"IuMT1JJ_THfR","seq":7,"at":800,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"film":{"before":["opening","pause"],"after":[1,"charge"]},"since":1767603904200}', 408601939);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 52, 'instructor:command-357', '{"type":"shot-shown","shot":null,"since":1767603904300}', 2753332045);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 53, 'instructor:command-358', '{"type":"stepped","step":7,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603904400}', 391735901);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 54, 's1:command-359', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"447a26c06a0fd5c46f4b"}', 2324133083);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 55, 's1:command-360', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"447a26c06a0fd5c46f4b","option":"reject-3-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":9,"questions":[{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},{"concept":null,"text":"突袭之后还剩下什么？","options":[{"id":"a","text":"记录本"},{"id":"b","text":"什么都没有"}],"key":"b","explanation":{"text":"","misconceptions":{}}}]}', 1517926839);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 58, 's1:command-361', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"e5a1b3da9b13e11c6833"}', 3817278213);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 59, 's1:command-362', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"e5a1b3da9b13e11c6833","option":"notebook-3-5-05:00"},"ticket":true}]}', 700741594);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 60, 's1:command-363', '{"type":"posed","quiz":"ticket-1-s1","concept":"choosing","seed":"b0a95ceb1e25ee1002f1"}', 1436865511);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 61, 's1:command-364', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"b0a95ceb1e25ee1002f1","option":"no-time"},"ticket":true}]}', 1300062904);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 62, 's1:command-365', '{"type":"posed","quiz":"ticket-1-s1","concept":"majorities","seed":"e8b6fc6436459f4b3b98"}', 825439681);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 63, 's1:command-366', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"e8b6fc6436459f4b3b98","option":"count-1"},"ticket":true}]}', 3051333801);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 64, 's1:command-367', '{"type":"posed","quiz":"ticket-1-s1","concept":"reporting","seed":"eae365c691bd5075a430"}', 1494930223);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 65, 's1:command-368', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"reporting","right":false,"helped":false,"misconception":"report-unaccepted","source":{"kind":"question","topic":"reporting","seed":"eae365c691bd5075a430","option":"report-4-04:00"},"ticket":true}]}', 1427221114);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 66, 's1:command-369', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"400ee587fe29749c17dc"}', 4053533206);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 67, 's1:command-370', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"400ee587fe29749c17dc","option":"reject-6-3-06:00"},"ticket":true}]}', 630035694);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 68, 's1:command-371', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"93fa455c08ab905f270f"}', 518349391);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 69, 's1:command-372', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"93fa455c08ab905f270f","option":"notebook-2-3-07:00"},"ticket":true}]}', 178139630);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 70, 's1:command-373', '{"type":"posed","quiz":"ticket-1-s1","own":0}', 742274081);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 71, 's1:command-374', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"own","index":0,"option":"b"},"ticket":true}]}', 327269165);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 72, 's1:command-375', '{"type":"posed","quiz":"ticket-1-s1","own":1}', 772079326);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 73, 's1:command-376', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":1,"option":"b"},"ticket":true}]}', 3970442067);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 74, 's2:command-377', '{"type":"posed","quiz":"ticket-1-s2","concept":"promising","seed":"86bcbcdf6a545c99efb5"}', 3064560225);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 128, '', '{"type":"signed-out","people":["s4","p4"]}', 4042851903);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 129, '', '{"type":"deleted","who":["p4"]}', 753031913);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 80, 's2:command-382', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"80f1865b29ad09ad20f2","option":"time-04:00"},"ticket":true}]}', 863762860);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 81, 's2:command-383', '{"type":"posed","quiz":"ticket-1-s2","concept":"majorities","seed":"03d9146d1608d0756fff"}', 1948166079);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 82, 's2:command-384', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"03d9146d1608d0756fff","option":"count-1"},"ticket":true}]}', 3881221684);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 83, 's2:command-385', '{"type":"posed","quiz":"ticket-1-s2","concept":"reporting","seed":"a4cbd9dbc9601786f580"}', 3016578807);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 84, 's2:command-386', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"reporting","right":false,"helped":false,"misconception":"report-nothing","source":{"kind":"question","topic":"reporting","seed":"a4cbd9dbc9601786f580","option":"report-nothing"},"ticket":true}]}', 867397753);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 85, 's3:command-387', '{"type":"posed","quiz":"ticket-1-s3","concept":"promising","seed":"bc8e683b00778aa0eecf"}', 1312399959);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 86, 's3:command-388', '{"type":"observed","scope":{"meeting":1},"who":"s3","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"bc8e683b00778aa0eecf","option":"prepare-8"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s3"],"activity":"ticket","done":true}', 1019341358);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 88, 'instructor:command-389', '{"type":"stepped","step":8,"slide":0,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB","at":1767603909300}', 702584595);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 89, 'instructor:command-390', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":26},"s2":{"participation":100,"understanding":0,"ungraded":true},"s3":{"participation":100,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket"},{"kind":"end","minutes":null,"id":"end"}]}', 4082850335);
INSERT INTO three_armies.log VALUES ('room/4WFPNN', 21, '', '{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 2947702582);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 90, 'instructor:command-391', '{"type":"key-corrected","question":1,"key":"a","meeting":1,"author":{"by":"owner","at":1767603909500},"understanding":{"s1":11,"s2":0,"s3":0}}', 2328750138);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 91, 'instructor:command-392', '{"type":"key-corrected","question":0,"key":"c","keep":true,"meeting":1,"author":{"by":"owner","at":1767603909600},"understanding":{"s1":11,"s2":0,"s3":0}}', 3733360249);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 92, 'instructor:command-393', '{"type":"assigned","assignment":1,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"Puzzles","until":1767643200000,"required":true}', 1993851905);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 93, 'instructor:command-394', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"For Zoe","until":null,"records":["r1"],"required":true}', 3801023047);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 94, 'instructor:command-395', '{"type":"assigned","assignment":3,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"Practice","until":null,"required":true}
{"type":"column-counted","column":"homework_3","on":false}', 827736628);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 96, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"j7pJmdhVwopBwIrReZk0e2mx-DYPkMhqif4zWEf3rTk","at":1767603910100}', 1896225294);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 97, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 3272007565);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 100, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"ah3uZI8fghcUIbBOlageKA5mL11Sce4YoeYcP3HBALs","at":1767603910300}', 3850171993);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 101, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 4086402354);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 104, '', '{"type":"worksheet-begun","assignment":1,"person":"p2","token":"1-piR-OAomwIftBQAtMOHCbAZSCFxDSDB4G0vOAjVF8","at":1767603910500}', 943446311);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 105, '', '{"type":"solved","assignment":1,"person":"p2","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}', 1349767608);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 108, '', '{"type":"worksheet-begun","assignment":3,"person":"p3","token":"8HwerKna-ms1x6H9MLDWK4lSB_nbBrennfG_yCNO1wo","at":1767603910700}', 1992552625);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 109, '', '{"type":"solved","assignment":3,"person":"p3","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":3},"who":["p3"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p3"],"activity":"homework end","done":false}', 3295566686);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 112, '', '{"type":"visited"}', 2669188490);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 113, '', '{"type":"visited"}', 12719636);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 114, '', '{"type":"visited"}', 1764069452);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 115, '', '{"type":"visited"}', 4143911890);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 116, '', '{"type":"visited"}', 2380370225);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 117, '', '{"type":"visited"}', 305861295);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 118, '', '{"type":"signed-out","people":["p3"]}', 3030408720);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 119, '', '{"type":"signed-out","people":["p3"]}', 467979351);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 120, '', '{"type":"arrived","student":"s4","token":"AxRhjf1zHaXNtTBP9J3-4MOTCcV2zkhpop7DhLN4-co"}', 3952797004);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 121, '', '{"type":"worksheet-begun","assignment":1,"person":"p4","token":"pRA-fVdWJtQIdzz8hrC8sjTbfLvmGTnz3ARxAhTgLn8","at":1767603911900}', 944714314);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 122, '', '{"type":"solved","assignment":1,"person":"p4","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p4"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p4"],"activity":"homework end","done":false}', 1087335485);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 125, 's4:command-396', '{"type":"withdrew","student":"s4","asks":true}', 2108751148);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 126, '', '{"type":"deletion-declined","students":["s4","p4"]}', 2808676249);
INSERT INTO three_armies.log VALUES ('class/VMDGEY', 127, '', '{"type":"signed-out","people":["s4","p4"]}', 807371518);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 0, '', '{"type":"opened","code":"KJN27C","link":"wF1gRPLT_v1_ig6D_0aaiZspBUGH7xlj86ow0-qO3EY","passphrase":"D-2L1XMC-zg0Tg7k6ZVwkQ.-3fNiWORpPobB-1dvuJhoeHiMGqaEc3sHqZSB6lfpa0","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"rehearsal-set","status":"on"}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 3894691891);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 4, 'instructor:command-399', '{"type":"assigned","assignment":1,"task":{"kind":"puzzles","puzzles":["no-report"]},"uniform":true,"title":null,"until":null,"required":true}', 3900843592);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 5, '', '{"type":"arrived","student":"s1","token":"KqNR4iYzbvmYdSmq1MHo4dwLtiWmDWc1Y8t-nxl8xPw"}', 3624230315);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 6, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"rQ9aXAVdF4GMlM3UBHRL2pI_U56s0k37Y0yp3zPHIh8","at":1767603914000}', 761961137);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 7, '', '{"type":"arrived","student":"s2","token":"yeFb77d0jSPsWPIUeMAp56rQopHxU-UJCBQqqqV7-8k"}', 3119229884);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 8, '', '{"type":"worksheet-begun","assignment":1,"person":"p2","token":"Lw1-me20tHQvPBPBpe7B0azCtvBndEUQ0PGGnqMpsaQ","at":1767603914300}', 2343003907);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 9, '', '{"type":"arrived","student":"s3","token":"MCW8XEK64adhik8H3ECmNpCS9OqKgnhl78ZovIV0iPE"}', 40026778);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 10, '', '{"type":"worksheet-begun","assignment":1,"person":"p3","token":"U8WnwNzV19Eg2LIw4OzurLa7U8picxbpIQitsciHESU","at":1767603914600}', 811598840);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 11, '', '{"type":"arrived","student":"s4","token":"_73rXaPYCEWOEvadbrLinEsQi7RBcfbFgfTeDIHcpo0"}', 2508026002);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 12, '', '{"type":"worksheet-begun","assignment":1,"person":"p4","token":"S2rBWeS1Ys6sv5bIU0HLuOZdxfV0TkOu6Gz0acbAEqU","at":1767603914900}', 3723710894);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 13, 'instructor:command-400', '{"type":"counting-begun"}
{"type":"roomed","room":"J6Q8QZ"}
{"type":"placed","student":"s1","place":{"room":"J6Q8QZ","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"J6Q8QZ","seat":"P2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"J6Q8QZ","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"J6Q8QZ","seat":"A1","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"JHPMZZKHKVBNCDZXPZMW","at":1767603915000}', 2469917011);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 0, '', '{"type":"opened","code":"J6Q8QZ","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"KJN27C"}
{"type":"joined","member":"m1","token":"wF1gRPLT_v1_ig6D_0aaiZspBUGH7xlj86ow0-qO3EY"}', 4164887066);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 20, '', '{"type":"enrolled","room":"J6Q8QZ","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4"}}
{"type":"mission-set","room":"J6Q8QZ","number":1,"after":null,"campaign":true,"road":"XZQHV"}', 1686218514);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 2, '', '{"type":"joined","member":"m2","token":"KqNR4iYzbvmYdSmq1MHo4dwLtiWmDWc1Y8t-nxl8xPw"}
{"type":"joined","member":"m3","token":"yeFb77d0jSPsWPIUeMAp56rQopHxU-UJCBQqqqV7-8k"}
{"type":"joined","member":"m4","token":"MCW8XEK64adhik8H3ECmNpCS9OqKgnhl78ZovIV0iPE"}
{"type":"joined","member":"m5","token":"_73rXaPYCEWOEvadbrLinEsQi7RBcfbFgfTeDIHcpo0"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}', 2343494366);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 10, 'm1:GrAzGolUWUlq-fill m1:GrAzGolUWUlq-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"road":"XZQHV","mission":1,"campaign":true}}
{"type":"manned","seat":"A2","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"7YhkP9HtfX2J"}', 4259757030);
INSERT INTO three_armies.log VALUES ('session/7YhkP9HtfX2J', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"7YhkP9HtfX2J","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"road":"XZQHV","mission":1,"campaign":{"ends":300000},"march":{"night":"first","clock":"brisk","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"09:00","P2":"05:00","P3":"06:00"},{"P1":"09:00","P2":"08:00","P3":"04:00"},{"P1":"07:00","P2":"06:00","P3":"04:00"},{"P1":"09:00","P2":"06:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 2422179439);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 22, '', '{"type":"played","room":"J6Q8QZ","session":"7YhkP9HtfX2J","at":1767603915000,"scope":{"meeting":1}}', 2350624546);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 23, 'instructor:command-401', '{"type":"nights-held","on":true}', 3705095257);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 24, 'instructor:command-402', '{"type":"stepped","step":2,"slide":0,"campaign":true,"roads":"JHPMZZKHKVBNCDZXPZMW","at":1767603915200}', 3085531212);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 14, '', '{"type":"over"}', 2045569447);
INSERT INTO three_armies.log VALUES ('session/7YhkP9HtfX2J', 169, '', '{"seq":169,"at":200,"type":"ended"}', 3004458884);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 15, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 3325045210);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 25, '', '{"type":"marked","session":"7YhkP9HtfX2J"}', 3749415481);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 16, '', '{"type":"scored","session":"7YhkP9HtfX2J","score":{"stars":{"agreed":false,"together":false,"clean":false},"length":200,"progress":{"taken":0,"of":4,"road":"XZQHV","edition":2}}}', 3034138781);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 26, 'instructor:command-403', '{"type":"deleted","who":["s1","p1"]}', 3294444230);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 17, '', '{"type":"left","member":"m2"}', 4118764359);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 27, 'instructor:command-404', '{"type":"withdrew","student":"s2","asks":false}', 2173012538);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 18, '', '{"type":"left","member":"m3"}', 2939951025);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 28, 's4:command-405', '{"type":"withdrew","student":"s4","asks":false}', 4206791534);
INSERT INTO three_armies.log VALUES ('room/J6Q8QZ', 19, '', '{"type":"left","member":"m5"}', 1516990121);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 29, '', '{"type":"link-added","link":"KLJB0iaHAPbb0TIBA6LZ3p8CllDFkodZrxP1yM7q0CU"}', 209811793);
INSERT INTO three_armies.log VALUES ('class/KJN27C', 30, 'instructor:command-406', '{"type":"rehearsal-set","status":"ended"}', 3770198913);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 0, '', '{"type":"opened","code":"F9BF7X","settings":{"mission":1,"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"campaign":true,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"68fk9b2kRWpFBDq_nPyBi2ZwnACTR9Q9ZHYMmWHI1fc"}', 3270731695);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 2, 'm1:command-407', '{"type":"sat","member":"m1","seat":"P1"}', 2528725598);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 3, '', '{"type":"joined","member":"m2","token":"dozyEzSRulGRxOkIJ6dylBc0MNXgQ3jkLF05LLEeBWA"}', 2866435397);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 4, 'm2:command-408', '{"type":"sat","member":"m2","seat":"A1"}', 3869549024);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 5, '', '{"type":"joined","member":"m3","token":"De3WCjs9GFR0KorSb-jUCF88N3Hgf6t4FVA4fcGXTdE"}', 2154741141);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 7, '', '{"type":"joined","member":"m4","token":"vi1b5q58QfoWK7smWgp9vE84qLhmFL1XjGAQNp-FEwg"}', 3952209544);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 8, 'm4:command-410', '{"type":"sat","member":"m4","seat":"P2"}', 3256162041);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 9, 'm1:command-411', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":1,"campaign":true}}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"xKpdFRLwtcs6"}', 2792600052);
INSERT INTO three_armies.log VALUES ('session/xKpdFRLwtcs6', 0, '', '{"format":"three-armies.record/1","id":"xKpdFRLwtcs6","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"guided","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"mission":1,"campaign":{"ends":300000,"backOff":{"starts":[0,15000,null],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m4","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 61103845);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 17, 'm2:command-412', '{"type":"guessed","member":"m2","yes":false,"right":true,"seq":6}', 3858885778);
INSERT INTO three_armies.log VALUES ('session/xKpdFRLwtcs6', 7, 'm1:command-413', '{"seq":7,"at":400,"type":"ended"}', 839052659);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 18, '', '{"type":"over"}', 3763133060);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 19, '', '{"type":"scored","session":"xKpdFRLwtcs6","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":400}}', 1166640388);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 20, 'm2:command-414', '{"type":"reacted","member":"m2","with":"cheer"}', 3992547155);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 21, 'm1:command-415', '{"type":"readied","member":"m1","on":true}', 1012573905);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 22, 'm2:command-416', '{"type":"readied","member":"m2","on":true}', 1652799699);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 23, 'm3:command-417', '{"type":"readied","member":"m3","on":true}', 3789836050);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 24, 'm4:command-418', '{"type":"readied","member":"m4","on":true}', 1426145670);
INSERT INTO three_armies.log VALUES ('room/F9BF7X', 25, 'm1:after-xKpdFRLwtcs6', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":2,"campaign":true}}
{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"ZpjF_BpPqkTz"}', 3137114521);
INSERT INTO three_armies.log VALUES ('session/ZpjF_BpPqkTz', 0, '', '{"format":"three-armies.record/1","id":"ZpjF_BpPqkTz","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"exam","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[{"match":{"from":"P2","to":"A2","kind":"accept","nth":1},"do":"capture"},{"match":{"from":"P2","to":"A3","kind":"accept","nth":1},"do":"capture"}]},"mission":2,"campaign":{"ends":300000,"backOff":{"starts":[null,0,30000],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 757764900);
INSERT INTO three_armies.log VALUES ('session/ZpjF_BpPqkTz', 7, 'm1:command-419', '{"seq":7,"at":300,"type":"paused"}', 2909066909);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 63, 'm1:command-420', '{"type":"readied","member":"m1","on":true}', 1152783102);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 64, 'm2:command-421', '{"type":"readied","member":"m2","on":true}', 813591997);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 65, 'm3:command-422', '{"type":"readied","member":"m3","on":true}', 3880381112);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 66, 'm4:command-423', '{"type":"readied","member":"m4","on":true}', 1529717172);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 67, 'm5:command-424', '{"type":"readied","member":"m5","on":true}', 616220473);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 68, 'm6:command-425', '{"type":"readied","member":"m6","on":true}', 2901449584);
INSERT INTO three_armies.log VALUES ('room/RA4K2H', 69, 'm1:after-aTsUIh0fX8mj', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":6,"campaign":true}}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"sat","member":"m1","seat":"A3"}
{"type":"sat","member":"m5","seat":"P2"}
{"type":"sat","member":"m6","seat":"P3"}
{"type":"sat","member":"m4","seat":"P1"}
{"type":"begun","session":"hS4uTq72Cj5Z"}', 4142577858);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"hS4uTq72Cj5Z","armies":3,"level":"exam","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"SILKROAD","mission":6,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"09:00","P3":"04:00"},{"P1":"05:00","P2":"08:00","P3":"06:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"},{"P1":"08:00","P2":"04:00","P3":"10:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m1","bot":false}', 740437135);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 169, 'm5:command-426', '{"seq":169,"at":700,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":700,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":700,"type":"sent","letter":{"id":"3rvpmmjx8hz5","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":700,"type":"sent","letter":{"id":"18gqk2fd3nnm","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":700,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":700,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1814,"fate":"arrive","until":null}
{"seq":175,"at":700,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1746,"fate":"arrive","until":null}
{"seq":176,"at":700,"type":"departed","letter":"3rvpmmjx8hz5","copy":1,"due":1766,"fate":"arrive","until":null}
{"seq":177,"at":700,"type":"departed","letter":"18gqk2fd3nnm","copy":1,"due":1922,"fate":"arrive","until":null}
{"seq":178,"at":700,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2370,"fate":"arrive","until":null}', 1911179296);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 179, '', '{"seq":179,"at":1746,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 3367752104);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 180, '', '{"seq":180,"at":1766,"type":"delivered","letter":"3rvpmmjx8hz5","copy":1}', 2571336795);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 181, '', '{"seq":181,"at":1814,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 772652862);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 182, '', '{"seq":182,"at":1922,"type":"delivered","letter":"18gqk2fd3nnm","copy":1}', 4129253303);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 183, '', '{"seq":183,"at":2370,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 2799549172);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 184, 'm4:command-428', '{"seq":184,"at":2900,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":2900,"type":"sent","letter":{"id":"1.t9tr877jb51x","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":2900,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4497,"fate":"arrive","until":null}
{"seq":187,"at":2900,"type":"departed","letter":"1.t9tr877jb51x","copy":1,"due":4889,"fate":"arrive","until":null}', 3047477740);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 188, '', '{"seq":188,"at":4497,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 3423138096);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 189, '', '{"seq":189,"at":4889,"type":"delivered","letter":"1.t9tr877jb51x","copy":1}', 1163807824);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 190, 'm2:command-429', '{"seq":190,"at":5000,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"08:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"08:00"}}}
{"seq":191,"at":5000,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":9066,"fate":"arrive","until":null}', 1369432999);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 192, 'm3:command-430', '{"seq":192,"at":5100,"type":"answered","by":"A2","re":"1.t9tr877jb51x","notebook":{"promised":19,"accepted":{"n":1,"value":"08:00"}},"reply":{"id":"1.2s76nkn9x9vr","from":"A2","to":"P1","n":19,"re":"1.t9tr877jb51x","kind":"promise","accepted":{"n":1,"value":"08:00"}}}
{"seq":193,"at":5100,"type":"departed","letter":"1.2s76nkn9x9vr","copy":1,"due":9361,"fate":"arrive","until":null}', 1345481021);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 194, '', '{"seq":194,"at":9066,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 3718615313);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 195, '', '{"seq":195,"at":9361,"type":"delivered","letter":"1.2s76nkn9x9vr","copy":1}', 195551234);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 196, 'm4:command-431', '{"seq":196,"at":9700,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"08:00"}}
{"seq":197,"at":9700,"type":"sent","letter":{"id":"1.vyevg48cqg54","from":"P1","to":"A2","kind":"accept","n":19,"value":"08:00"}}
{"seq":198,"at":9700,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10928,"fate":"arrive","until":null}
{"seq":199,"at":9700,"type":"departed","letter":"1.vyevg48cqg54","copy":1,"due":10819,"fate":"arrive","until":null}', 1037720510);
INSERT INTO three_armies.log VALUES ('session/hS4uTq72Cj5Z', 200, 'm1:command-432', '{"seq":200,"at":9800,"type":"paused"}', 4097903575);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 115, 'instructor:command-433', '{"type":"meeting-ended","meeting":3,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true},"s6":{"participation":100,"understanding":0,"ungraded":true},"s7":{"participation":100,"understanding":0,"ungraded":true},"s4":{"participation":100,"understanding":0,"ungraded":true}},"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"end","minutes":null}],"next":{"meeting":3,"section":"A"}}', 440830549);
INSERT INTO three_armies.log VALUES ('room/VG446H', 19, '', '{"type":"left","member":"m2"}
{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 1075517660);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 116, 'instructor:command-434', '{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"step":0,"slide":0}', 3450477587);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 117, '', '{"type":"arrived","student":"s1","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}', 3533626000);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 118, '', '{"type":"arrived","student":"s4","token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro"}', 2248013127);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 119, '', '{"type":"arrived","student":"s5","token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU"}', 887879994);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 120, '', '{"type":"arrived","student":"s6","token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y"}', 29359238);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 121, '', '{"type":"arrived","student":"s7","token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE"}', 3532516692);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 122, '', '{"type":"arrived","student":"s8","token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg"}', 3769993739);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 123, 'instructor:command-435', '{"type":"counting-begun"}
{"type":"roomed","room":"VHNJRA"}
{"type":"placed","student":"s1","place":{"room":"VHNJRA","seat":"P1","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"VHNJRA","seat":"P2","role":"player"}}
{"type":"placed","student":"s5","place":{"room":"VHNJRA","seat":"P3","role":"player"}}
{"type":"placed","student":"s6","place":{"room":"VHNJRA","seat":"A1","role":"player"}}
{"type":"placed","student":"s7","place":{"room":"VHNJRA","seat":"A2","role":"player"}}
{"type":"placed","student":"s8","place":{"room":"VHNJRA","seat":"A3","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"roads":"FKWNTFMHGVXGFPKJCKJM","at":1767603930500}', 27275030);
INSERT INTO three_armies.log VALUES ('room/VHNJRA', 0, '', '{"type":"opened","code":"VHNJRA","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"NRJPJZ"}
{"type":"joined","member":"m1","token":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs"}', 2516626507);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 132, '', '{"type":"enrolled","room":"VHNJRA","members":{"m2":"s1","m3":"s4","m4":"s5","m5":"s6","m6":"s7","m7":"s8"}}
{"type":"mission-set","room":"VHNJRA","number":1,"after":null,"campaign":true,"road":"WNCJG","clock":"relaxed"}', 4074624488);
INSERT INTO three_armies.log VALUES ('room/VHNJRA', 2, '', '{"type":"joined","member":"m2","token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI"}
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
{"type":"sat","member":"m7","seat":"A3"}', 3291340456);
INSERT INTO three_armies.log VALUES ('room/VHNJRA', 14, 'm1:WAZ8LrYcIMaq-start', '{"type":"settled","settings":{"protocol":"march","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"clock":"relaxed","road":"WNCJG","mission":1,"campaign":true}}
{"type":"begun","session":"WjT49L7k0vZ3"}', 3596813874);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 0, '', '{"format":"three-armies.record/2","protocol":"march","id":"WjT49L7k0vZ3","armies":3,"level":"guided","pace":[3000,6000],"valley":{"walk":[1000,2000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"clock":"relaxed","road":"WNCJG","mission":1,"campaign":{"ends":600000},"march":{"night":"first","clock":"relaxed","forts":4,"goals":[3,4],"edition":2},"wishes":[{"P1":"05:00","P2":"07:00","P3":"08:00"},{"P1":"05:00","P2":"10:00","P3":"08:00"},{"P1":"06:00","P2":"04:00","P3":"09:00"},{"P1":"04:00","P2":"09:00","P3":"08:00"}],"raids":[],"floods":[],"turncoat":null,"seed":"the-same-seed-for-every-game-000","night":{"at":600000,"within":3000}}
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
{"seq":168,"at":0,"type":"seated","seat":"A3","player":"m7","bot":false}', 159800645);
INSERT INTO three_armies.log VALUES ('class/NRJPJZ', 134, '', '{"type":"played","room":"VHNJRA","session":"WjT49L7k0vZ3","at":1767603930500,"scope":{"meeting":4}}', 1717807268);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 169, 'm3:command-436', '{"seq":169,"at":800,"type":"sent","letter":{"id":"ks19xnjvabfv","from":"P2","to":"P1","kind":"signal","fort":2,"say":"mine"}}
{"seq":170,"at":800,"type":"sent","letter":{"id":"tc2mt8tmrynj","from":"P2","to":"P3","kind":"signal","fort":2,"say":"mine"}}
{"seq":171,"at":800,"type":"sent","letter":{"id":"wpe36qwsym3k","from":"P2","to":"A1","kind":"signal","fort":2,"say":"mine"}}
{"seq":172,"at":800,"type":"sent","letter":{"id":"xtyzv9e1pckq","from":"P2","to":"A2","kind":"signal","fort":2,"say":"mine"}}
{"seq":173,"at":800,"type":"sent","letter":{"id":"wejepafpb3x9","from":"P2","to":"A3","kind":"signal","fort":2,"say":"mine"}}
{"seq":174,"at":800,"type":"departed","letter":"ks19xnjvabfv","copy":1,"due":1914,"fate":"arrive","until":null}
{"seq":175,"at":800,"type":"departed","letter":"tc2mt8tmrynj","copy":1,"due":1846,"fate":"arrive","until":null}
{"seq":176,"at":800,"type":"departed","letter":"wpe36qwsym3k","copy":1,"due":1918,"fate":"arrive","until":null}
{"seq":177,"at":800,"type":"departed","letter":"xtyzv9e1pckq","copy":1,"due":2300,"fate":"arrive","until":null}
{"seq":178,"at":800,"type":"departed","letter":"wejepafpb3x9","copy":1,"due":2470,"fate":"arrive","until":null}', 687575409);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 179, '', '{"seq":179,"at":1846,"type":"delivered","letter":"tc2mt8tmrynj","copy":1}', 2957521399);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 180, '', '{"seq":180,"at":1914,"type":"delivered","letter":"ks19xnjvabfv","copy":1}', 4133434752);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 181, '', '{"seq":181,"at":1918,"type":"delivered","letter":"wpe36qwsym3k","copy":1}', 468130459);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 182, '', '{"seq":182,"at":2300,"type":"delivered","letter":"xtyzv9e1pckq","copy":1}', 3490635582);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 183, '', '{"seq":183,"at":2470,"type":"delivered","letter":"wejepafpb3x9","copy":1}', 847692819);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 184, 'm2:command-438', '{"seq":184,"at":3000,"type":"sent","letter":{"id":"1.v700bnyfbj8w","from":"P1","to":"A1","kind":"prepare","n":19}}
{"seq":185,"at":3000,"type":"sent","letter":{"id":"1.bc7apzxfwj4n","from":"P1","to":"A2","kind":"prepare","n":19}}
{"seq":186,"at":3000,"type":"departed","letter":"1.v700bnyfbj8w","copy":1,"due":4228,"fate":"arrive","until":null}
{"seq":187,"at":3000,"type":"departed","letter":"1.bc7apzxfwj4n","copy":1,"due":4634,"fate":"arrive","until":null}', 2095982437);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 188, '', '{"seq":188,"at":4228,"type":"delivered","letter":"1.v700bnyfbj8w","copy":1}', 1890014201);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 189, '', '{"seq":189,"at":4634,"type":"delivered","letter":"1.bc7apzxfwj4n","copy":1}', 3907750606);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 190, 'm5:command-439', '{"seq":190,"at":5100,"type":"answered","by":"A1","re":"1.v700bnyfbj8w","notebook":{"promised":19,"accepted":{"n":3,"value":"09:00"}},"reply":{"id":"1.rvnxxrdgpyj7","from":"A1","to":"P1","n":19,"re":"1.v700bnyfbj8w","kind":"promise","accepted":{"n":3,"value":"09:00"}}}
{"seq":191,"at":5100,"type":"departed","letter":"1.rvnxxrdgpyj7","copy":1,"due":8959,"fate":"arrive","until":null}', 2050163728);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 192, 'm6:command-440', '{"seq":192,"at":5200,"type":"answered","by":"A2","re":"1.bc7apzxfwj4n","notebook":{"promised":19,"accepted":{"n":2,"value":"09:00"}},"reply":{"id":"1.jjba6k214b9b","from":"A2","to":"P1","n":19,"re":"1.bc7apzxfwj4n","kind":"promise","accepted":{"n":2,"value":"09:00"}}}
{"seq":193,"at":5200,"type":"departed","letter":"1.jjba6k214b9b","copy":1,"due":9005,"fate":"arrive","until":null}', 2187515488);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 194, '', '{"seq":194,"at":8959,"type":"delivered","letter":"1.rvnxxrdgpyj7","copy":1}', 3651140586);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 195, '', '{"seq":195,"at":9005,"type":"delivered","letter":"1.jjba6k214b9b","copy":1}', 4144774328);
INSERT INTO three_armies.log VALUES ('session/WjT49L7k0vZ3', 196, 'm2:command-441', '{"seq":196,"at":9800,"type":"sent","letter":{"id":"1.5jcmwswhcbyf","from":"P1","to":"A1","kind":"accept","n":19,"value":"09:00"}}
{"seq":197,"at":9800,"type":"sent","letter":{"id":"1.p17rywqt3v4d","from":"P1","to":"A2","kind":"accept","n":19,"value":"09:00"}}
{"seq":198,"at":9800,"type":"departed","letter":"1.5jcmwswhcbyf","copy":1,"due":10939,"fate":"arrive","until":null}
{"seq":199,"at":9800,"type":"departed","letter":"1.p17rywqt3v4d","copy":1,"due":11789,"fate":"arrive","until":null}', 3505977148);
INSERT INTO three_armies.names VALUES ('room/8AZB63', 'm1', 'Gil', DEFAULT, 1244162887);
INSERT INTO three_armies.names VALUES ('room/8AZB63', 'm2', 'Hua', DEFAULT, 2652010314);
INSERT INTO three_armies.names VALUES ('room/8AZB63', 'm3', 'Ida', DEFAULT, 4050196445);
INSERT INTO three_armies.names VALUES ('room/8AZB63', 'm4', 'Jon', DEFAULT, 843362766);
INSERT INTO three_armies.names VALUES ('room/Y9ZZ4A', 'm1', 'Kit', DEFAULT, 1434943955);
INSERT INTO three_armies.names VALUES ('room/RA4K2H', 'm1', 'Ari', DEFAULT, 4046773926);
INSERT INTO three_armies.names VALUES ('room/RA4K2H', 'm2', 'Bea', DEFAULT, 3213497995);
INSERT INTO three_armies.names VALUES ('room/RA4K2H', 'm3', 'Col', DEFAULT, 125223227);
INSERT INTO three_armies.names VALUES ('room/RA4K2H', 'm4', 'Dot', DEFAULT, 2742391800);
INSERT INTO three_armies.names VALUES ('room/RA4K2H', 'm5', 'Eno', DEFAULT, 212412626);
INSERT INTO three_armies.names VALUES ('room/RA4K2H', 'm6', 'Fay', DEFAULT, 973292997);
INSERT INTO three_armies.names VALUES ('room/ZWVJTS', 'm1', 'Bea', DEFAULT, 2833147582);
INSERT INTO three_armies.names VALUES ('album/NRJPJZ', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603761300}', DEFAULT, 2900228636);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'NRJPJZ', 'holds', DEFAULT, 383864266);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 't1', 'Tam', DEFAULT, 288480101);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 't2', 'lost', DEFAULT, 3581365905);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 't3', 'revoked', DEFAULT, 2066029614);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 's1', 'Lea', DEFAULT, 1943769146);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 's2', 'Ros', DEFAULT, 731250002);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 's3', 'Sid', DEFAULT, 3267271828);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 'p1', 'Lea', DEFAULT, 4115653268);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'records', '8', DEFAULT, 4150891172);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Lea","id":"300","email":"lea@example.org","username":null,"section":"A"},"line":0,"link":"_-LfnnH5H5OeXGgkSP4Aq8D6a6D2tPYT","history":{"homework_3":[{"by":"owner","at":1767603768100,"action":"restart"}],"upload_1":[{"by":"owner","at":1767603768200,"uploaded":87.5}]},"uploaded":{"upload_1":87.5}}', DEFAULT, 2029962375);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'record r8', '{"id":"r8","pseudonyms":["s3"],"entry":{"name":"Sid","id":"307","email":"sid@example.org","username":null,"section":"B"},"line":7,"link":"WQnURVCYtVV0fQzXMB5ily_pkHPsTpfz"}', DEFAULT, 90235333);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'record r2', '{"id":"r2","pseudonyms":["s4"],"entry":{"name":"Moe","id":"301","email":"moe@example.org","username":null,"section":"A"},"line":1,"link":"nIsQZg8R7LJgiDcLBL7B0xCvm67dOZsI","history":{"upload_1":[{"by":"owner","at":1767603768200,"excused":true}]},"adjustments":{"upload_1":{"excused":true}}}', DEFAULT, 2443480765);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'record r7', '{"id":"r7","pseudonyms":["s2"],"entry":{"name":"Ros","id":"306","email":"ros@example.org","username":null,"section":"B"},"line":6,"link":"xOU8U3oSebswwNDeMiAKSvYJYdoj0Wx8","uploaded":{"upload_1":55},"history":{"upload_1":[{"by":"owner","at":1767603768200,"uploaded":40},{"by":"owner","at":1767603768500,"uploaded":55}],"meeting_1":[{"by":"t1","at":1767603768900,"understanding":72.5}]},"adjustments":{"meeting_1":{"understanding":72.5}}}', DEFAULT, 4061003343);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 's4', 'Moe', DEFAULT, 1199266286);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'record r3', '{"id":"r3","pseudonyms":["s5"],"entry":{"name":"Noa","id":"302","email":"noa@example.org","username":null,"section":"A"},"line":2,"link":"Bpu-TBFHeiNaubiVOy5bu8sxAB-_vLjY"}', DEFAULT, 2207519683);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 's5', 'Noa', DEFAULT, 2133854750);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'record r4', '{"id":"r4","pseudonyms":["s6"],"entry":{"name":"Oli","id":"303","email":"oli@example.org","username":null,"section":"A"},"line":3,"link":"QO3icttztyuzpS72nOonKo2upDmB1uYV"}', DEFAULT, 1962047107);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 's6', 'Oli', DEFAULT, 480559368);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'record r5', '{"id":"r5","pseudonyms":["s7"],"entry":{"name":"Pam","id":"304","email":"pam@example.org","username":null,"section":"A"},"line":4,"link":"yqkeMMCe-lelKeJGs4MPj33RdDWbzWoy"}', DEFAULT, 4177956975);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 's7', 'Pam', DEFAULT, 2222831265);
INSERT INTO three_armies.names VALUES ('roster/NRJPJZ', 'record r6', '{"id":"r6","pseudonyms":["s8"],"entry":{"name":"Quy","id":"305","email":"quy@example.org","username":null,"section":"A"},"line":5,"link":"z0gHzwSoOdpVnJgRUkgvIFTllrdnJ7tp"}', DEFAULT, 3569669366);
INSERT INTO three_armies.names VALUES ('class/NRJPJZ', 's8', 'Quy', DEFAULT, 865814639);
INSERT INTO three_armies.names VALUES ('snapshot/NRJPJZ', 'head', '{"version":"6 code link passphrase settings locked rehearsal listedOnly linksOnly meeting term students absent left deleted arrived rooms members round played expired missions lessons assignments attempts attemptRooms unscored worksheets earlierWork quizzes warmUp people portfolio shelves marking keepDays discussions plan","length":106,"sizes":[7915,1319]}', DEFAULT, 3353277951);
INSERT INTO three_armies.names VALUES ('snapshot/NRJPJZ', '106/0/0', '{"$":"parent","of":{"length":106,"size":12773,"last":"{\"type\":\"played\",\"room\":\"VG446H\",\"session\":\"MGLfQ83Qio7B\",\"at\":1767603770600,\"scope\":{\"meeting\":3}}","state":{"$":"parent","of":{"code":"NRJPJZ","link":"25G-WG3quM1brszN7OcoDIxYhPR3UaSnq3hpJR1RiEs","passphrase":"","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"},"locked":false,"rehearsal":null,"listedOnly":false,"linksOnly":false,"meeting":3,"term":{"ended":[{"protocol":"raft","began":1767603763800,"marks":{"s1":{"participation":100,"understanding":0,"ungraded":true}}},{"protocol":"raft","began":1767603764800,"marks":{"s2":{"participation":100,"understanding":0,"ungraded":true}}}],"began":1767603770600,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":8,"2":8},"ticketQuestions":{},"counted":{"1":{},"2":{},"3":{}}},"students":{"$":"map","entries":[["s1",{"token":"H5DojzN1eoVkxhW1dxov7OgfFUp88WsXk7pNAxo9HRI","place":{"room":"VG446H","seat":"P1","role":"player"}}],["s4",{"token":"g5HYeMqSN3XG3wlmseSHJ8JQFf4kmuU7GaQySxc-Jro","place":{"room":"VG446H","seat":"P2","role":"player"}}],["s5",{"token":"eA4tGR75H4P4hs3gss84-AJdQq64ujzcXpioHSCcswU","place":{"room":"VG446H","seat":"P3","role":"player"}}],["s6",{"token":"OHRMWOGCOzhMNh1QAY_P9BEhUqCdToaG_irTpEg1P1Y","place":{"room":"VG446H","seat":"A1","role":"player"}}],["s7",{"token":"MXr6cI_AjDFeHdVaBpTWGkKdPvrYUnwUvGuw7gWayDE","place":{"room":"VG446H","seat":"A2","role":"player"}}],["s8",{"token":"NTF0qI8no4VhM-miw-lV9vccTfV4YHTYNaKIw8PppQg","place":{"room":"VG446H","seat":"A3","role":"player"}}]]},"absent":{"$":"map","entries":[["s2","b_nYAdWwtV493HikRKnJzAR4JK_KJ_XOa56GJrrocJI"],["s3","xHY38mHQD74zqnu197u-cXmcvuWwp-3GaOBOe948oFE"]]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":8,"rooms":["VG446H"],"members":{"$":"map","entries":[["VG446H",{"$":"map","entries":[["m2","s1"],["m3","s4"],["m4","s5"],["m5","s6"],["m6","s7"],["m7","s8"]]}]]},"round":3,"played":[{"round":3,"room":"VG446H","session":"MGLfQ83Qio7B","at":1767603770600,"lesson":null,"gone":false,"roomNumber":1,"night":1}],"expired":{"$":"map","entries":[]},"missions":{"$":"map","entries":[["VG446H",{"type":"mission-set","room":"VG446H","number":1,"after":null,"campaign":true,"road":"JQCRX","clock":"relaxed"}]]},"lessons":{"$":"map","entries":[]},"assignments":[{"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"uniform":true,"title":null,"until":1767643200000,"open":true,"gone":false,"required":true,"deadlines":[{"section":"B","until":1769904000000}]},{"task":{"kind":"own","count":1,"sealed":true},"questions":[{"concept":null,"text":"![A log](picture:a1abfd410973b0111c215baa879b9edc) What is a majority of $2f+1$?","options":[{"id":"a","text":"$f$"},{"id":"b","text":"$f+1$"}],"rich":true,"key":"a","explanation":{"text":"","misconceptions":{}},"alsoRight":["b"],"corrections":1}],"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"task":{"kind":"course","items":["one-general"],"concepts":[]},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true,"restarted":["p1"]}],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[[3,{"$":"map","entries":[]}]]},"unscored":{"$":"map","entries":[["2266FK",3]]},"worksheets":{"$":"map","entries":[[1,{"$":"map","entries":[["p1",{"assignment":1,"person":"p1","at":1767603766500,"tokens":["G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20"],"solved":["two-leaders","raft-workshop"]}]]}],[2,{"$":"map","entries":[["p1",{"assignment":2,"person":"p1","at":1767603766700,"tokens":["G8tmiLESIi7JWCydro4TRcvE1734aGKyA7TV_2UCT20"],"solved":[]}]]}],[3,{"$":"map","entries":[]}]]},"earlierWork":{"$":"map","entries":[]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"voting","seed":"a1a0dc09996d4d0e1337"}]],["ticket-2-s2",[{"concept":"voting","seed":"69a6871ff2cb40adc3af"}]],["homework-1-p1",[{"concept":"voting","seed":"a1f11eb9e09303912edb"}]],["homework-2-p1",[{"own":0}]]]},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"people":1,"portfolio":{"$":"line","line":1,"size":5},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["x3XvvnBW1muS",{"scope":{"assignment":3},"marked":false}],["MGLfQ83Qio7B",{"scope":{"meeting":3},"marked":false}]]},"gradeBy":"understanding","leftOut":[],"changes":21,"uploads":[{"id":"upload_1","title":"实验 1","weight":3,"missingIsZero":true,"outOf":40},{"id":"upload_2","title":"Draft","weight":1,"missingIsZero":false,"outOf":40,"gone":true}]}},"keepDays":null,"discussions":[],"plan":{"steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null,"clock":"relaxed"},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"end","minutes":null}],"at":1,"slide":0,"beat":0,"since":1767603770600,"round":3,"held":null,"finished":["0"],"previous":[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}],"campaign":true,"roads":"QXFRWTBHCSSHWVZRCKXJ"},"sections":{"$":"parent","of":{"added":["夜班"],"renamed":{"$":"map","entries":[["C","夜班"]]},"moved":{"$":"map","entries":[["r8","夜班"]]},"changes":3}},"team":[{"id":"t1","role":"marker","sections":["B"],"link":"bffy6SWoLtssTSFn19LQdQXRAslKmW4ijDV4t2BC8X8","revoked":false},{"id":"t2","role":"co-instructor","sections":null,"link":"jetECYVfgzM_z7qU5pV-DV731rlSTy89zGOMuLVpmJ4","revoked":false},{"id":"t3","role":"assistant","sections":null,"link":"mzUvMxZvMroMTPMYFzrMoB6LXSBZM_LH1i-0l6RGdtw","revoked":true},{"id":"t4","role":"assistant","sections":null,"link":"F72kHzs3p-0wo_2IroDLIWJk5mkFKytyT6KM-7yRZP4","revoked":true}],"sittings":[{"meeting":1,"section":"A"},{"meeting":1,"section":"B"},{"meeting":2,"section":"A"}],"namedWarmUps":{"$":"map","entries":[]},"plans":{"$":"map","entries":[[1,[{"kind":"arrive","minutes":null},{"kind":"slides","minutes":2,"slides":["![A log](picture:a1abfd410973b0111c215baa879b9edc)"],"rich":true},{"kind":"warm-up","minutes":null,"puzzle":"two-leaders"},{"kind":"ticket","minutes":null},{"kind":"end","minutes":null}]]]},"tallies":{"$":"map","entries":[]},"keyCorrections":[{"by":"owner","at":1767603767900,"column":"homework_2"}]}},"commands":["instructor:command-58","instructor:command-59","instructor:command-60","instructor:command-61","instructor:command-62","instructor:command-63","instructor:command-64","s1:command-65","instructor:command-66","s1:command-67","s1:command-68","instructor:command-69","instructor:command-70","instructor:command-71","s2:command-72","instructor:command-73","s2:command-74","s2:command-75","instructor:command-76","instructor:command-77","instructor:command-78","instructor:command-79","instructor:command-80","instructor:command-81","instructor:command-82","instructor:command-83","instructor:command-84","instructor:command-85"],"homework":[{"assignment":1,"title":null,"until":1767643200000,"open":true,"deadlines":[{"section":"B","until":1769904000000}],"task":{"kind":"course","items":["two-leaders","raft-workshop"],"concepts":["voting"]},"attempts":1,"scored":1,"done":3},{"assignment":2,"title":null,"until":null,"open":true,"task":{"kind":"own","count":1,"sealed":true},"attempts":1,"scored":1,"done":1},{"assignment":3,"title":null,"until":null,"open":true,"task":{"kind":"course","items":["one-general"],"concepts":[]},"attempts":0,"scored":0,"done":0}],"people":{"$":"set","values":["p1"]}}}', DEFAULT, 1698889626);
INSERT INTO three_armies.names VALUES ('snapshot/K85FKB', '85/0/0', '{"$":"parent","of":{"length":85,"size":17390,"last":"{\"type\":\"assigned\",\"assignment\":4,\"lesson\":{\"format\":\"three-armies.lesson/2\",\"armies\":3,\"level\":\"coached\",\"valley\":{\"walk\":[700,1000],\"capture\":0,\"delay\":0,\"hiding\":[10000,30000],\"copy\":0,\"ownCampAtOnce\":true,\"script\":[]},\"pace\":[600,1200],\"dawn\":30000,\"night\":null,\"acceptRule\":\"textbook\",\"tent\":\"separate\",\"wishes\":[\"06:00\",\"07:00\",\"08:00\"],\"id\":\"one-general\",\"title\":{\"en\":\"One general\",\"zh\":\"一个将军\"},\"minutes\":3,\"idea\":{\"en\":\"A general who promises a number must refuse every lower one.\",\"zh\":\"将军承诺了一个编号，从此就要拒绝更小的编号。\"},\"before\":[{\"en\":\"Now play by the rules yourself. You are general 2.\",\"zh\":\"现在轮到你亲手执行规则。你是将军2。\"},{\"en\":\"You see only your own letters, and remember only what you write in your notebook.\",\"zh\":\"你只看得到送到手里的信，只记得住写进记录本的事。\"},{\"en\":\"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.\",\"zh\":\"prepare 信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。\"}],\"after\":[{\"en\":\"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.\",\"zh\":\"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。\"},{\"en\":\"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.\",\"zh\":\"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。\"}],\"seats\":[\"A2\"],\"scene\":{\"officers\":[\"P1\",\"P2\"],\"steps\":[{\"do\":\"prepare\",\"by\":\"P1\",\"reach\":[\"A1\",\"A2\"],\"say\":{\"A2\":{\"en\":\"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.\",\"zh\":\"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。\"}}},{\"do\":\"prepare\",\"by\":\"P2\",\"reach\":[\"A2\",\"A3\"],\"say\":{\"A2\":{\"en\":\"Another officer is writing. You may always promise a higher number.\",\"zh\":\"另一个参谋也来信了。更大的编号总是可以承诺的。\"}}},{\"do\":\"accept\",\"by\":\"P1\",\"reach\":[\"A1\",\"A2\"],\"say\":{\"A2\":{\"en\":\"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.\",\"zh\":\"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。\"}}},{\"do\":\"accept\",\"by\":\"P2\",\"reach\":[\"A2\",\"A3\"]},{\"do\":\"announce\",\"by\":\"P2\",\"say\":{\"A2\":{\"en\":\"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.\",\"zh\":\"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。\"}}},{\"do\":\"ask\",\"topic\":\"promising\"}]},\"decisions\":[{\"by\":\"A2\",\"act\":\"answer-accept\"}],\"goals\":[{\"kind\":\"consensus\"},{\"kind\":\"clean\"},{\"kind\":\"decide\"},{\"kind\":\"answer\"}],\"cards\":[{\"cites\":\"duty\",\"text\":{\"en\":\"A promise rules out lower numbers, but not higher ones.\",\"zh\":\"承诺只挡住更小的编号，不挡更大的。\"}},{\"cites\":\"G2\",\"text\":{\"en\":\"Write the number down before you promise it. Anything you don’t write down, you forget.\",\"zh\":\"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。\"}},{\"cites\":\"G3\",\"text\":{\"en\":\"A general who has promised number 2 accepts nothing new under number 1.\",\"zh\":\"承诺了编号 2，就不再接受编号 1 的新提议。\"}}],\"expect\":{\"outcome\":[\"consensus\"]}},\"own\":false,\"title\":null,\"until\":null,\"required\":true}","state":{"$":"parent","of":{"code":"K85FKB","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"Vwbp3GuBPYTseNbsC7CEFQ.TPzgensEQxpCWzkX7uAbHR9Q0hRleVPEFlg8Ivrl7VM","settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"},"locked":false,"rehearsal":null,"listedOnly":false,"linksOnly":false,"meeting":2,"term":{"ended":[{"began":1767603873400,"marks":{"s1":{"participation":100,"understanding":0,"incomplete":true},"s2":{"participation":75,"understanding":0,"incomplete":true}}}],"began":1767603881300,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":5},"ticketQuestions":{}},"students":{"$":"map","entries":[["s1",{"token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ","place":{"room":"E7H3ZP","seat":"P1","role":"player"}}],["s2",{"token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE","place":{"room":"E7H3ZP","seat":"A1","role":"player"}}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":2,"rooms":["E7H3ZP"],"members":{"$":"map","entries":[["Y3WS2E",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s1"]]}],["E7H3ZP",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s1"]]}]]},"round":2,"played":[{"round":1,"room":"Y3WS2E","session":"hGP1FpYMqoJP","at":1767603874400,"lesson":null,"gone":false,"roomNumber":1},{"round":2,"room":"E7H3ZP","session":"HPglp_dSKFyi","at":1767603881300,"lesson":null,"gone":false,"roomNumber":1}],"expired":{"$":"map","entries":[]},"missions":{"$":"map","entries":[]},"lessons":{"$":"line","line":1,"size":1},"assignments":[{"task":{"kind":"questions","concepts":["choosing"],"count":2},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null,"open":true,"gone":false,"required":true},{"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general who promises a number must refuse every lower one.","zh":"将军承诺了一个编号，从此就要拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own letters, and remember only what you write in your notebook.","zh":"你只看得到送到手里的信，只记得住写进记录本的事。"},{"en":"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.","zh":"prepare 信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so there is nothing to report. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，没有要报告的，接着点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two generals accepted the same number, so its time is chosen. Your officer is busy announcing it, so step in and order the attack.","zh":"两个将军接受了同一个编号，这个时间就选定了。你的参谋忙着发通告，就由你代为下令进攻。"}}},{"do":"ask","topic":"promising"}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"A promise rules out lower numbers, but not higher ones.","zh":"承诺只挡住更小的编号，不挡更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"open":true,"gone":false,"required":true}],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"earlierWork":{"$":"map","entries":[]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"944776e297a7689b7878"},{"concept":"accepting","seed":"6e36fdf4e9f8e312bc1c"},{"concept":"choosing","seed":"3155b901705a4227e5fa"}]],["ticket-1-s2",[{"concept":"promising","seed":"95ec31cd7db35012cfed"},{"concept":"accepting","seed":"1c9fd29eab0726ed232e"}]]]},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":2,"size":2}],["meeting 2",{"$":"map","entries":[["s2",{"evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"HPglp_dSKFyi","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"held":{"armies":2,"notebook":{"state":"working"},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}],"activities":{"game HPglp_dSKFyi":true}}],["s1",{"evidence":[],"activities":{"game HPglp_dSKFyi":true}}]]}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["hGP1FpYMqoJP",{"scope":{"meeting":1},"marked":true}],["HPglp_dSKFyi",{"scope":{"meeting":2},"marked":true}]]},"gradeBy":"participation","leftOut":[],"changes":20}},"keepDays":null,"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"4","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"hGP1FpYMqoJP","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false},"since":1767603876100,"stage":"revealed","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]}}},{"$":"parent","of":{"number":2,"meeting":1,"step":"4","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"hGP1FpYMqoJP","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"since":1767603878500,"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]}}}]},"plan":{"steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}],"at":2,"slide":0,"beat":0,"since":1767603882300,"round":2,"held":null,"finished":["0","1"],"previous":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]},"plans":{"$":"map","entries":[[1,[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]]]},"tallies":{"$":"map","entries":[[1,{"first":{"count-1":1,"count-0":1},"second":{"count-1":1}}],[2,{"first":{},"second":{}}]]}}},"commands":["instructor:command-276","instructor:command-277","instructor:command-278","s1:command-279","instructor:command-280","instructor:command-281","instructor:command-282","instructor:command-283","instructor:command-284","instructor:command-285","instructor:command-290","s1:command-291","s2:command-292","instructor:command-293","instructor:command-294","s2:command-295","instructor:command-296","instructor:command-297","instructor:command-298","s1:command-299","s1:command-300","s1:command-301","s1:command-302","s1:command-303","s1:command-304","s2:command-305","s2:command-306","s2:command-307","s2:command-308","instructor:command-309","instructor:command-310","instructor:command-311","instructor:command-312","instructor:command-313","instructor:command-314","instructor:command-315","instructor:command-316","instructor:command-317","instructor:command-320","instructor:command-321","instructor:command-322","instructor:command-323","instructor:command-324","instructor:command-325","instructor:command-326"],"homework":[{"assignment":1,"title":null,"until":null,"open":true,"task":{"kind":"questions","concepts":["choosing"],"count":2},"attempts":0,"scored":0,"done":0},{"assignment":2,"title":null,"until":null,"open":true,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"attempts":0,"scored":0,"done":0},{"assignment":3,"title":null,"until":null,"open":true,"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"questions":2},"attempts":0,"scored":0},{"assignment":4,"title":null,"until":null,"open":true,"lesson":{"id":"one-general","title":{"en":"One general","zh":"一个将军"},"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"questions":1},"attempts":0,"scored":0}],"people":{"$":"set","values":[]}}}', DEFAULT, 2261152198);
INSERT INTO three_armies.names VALUES ('snapshot/NRJPJZ', '106/1/0', '[["meeting 1",{"$":"map","entries":[["s1",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"current-term-refused","source":{"kind":"question","topic":"voting","seed":"a1a0dc09996d4d0e1337","option":"reply-stale"},"ticket":true}],"activities":{"warm-up two-leaders":true,"ticket":true},"solutions":{"warm-up two-leaders":["tA","vAB1","oA","tC","vCA1","oC"]}}]]}],["meeting 2",{"$":"map","entries":[["s2",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"69a6871ff2cb40adc3af","option":"reply-granted"},"ticket":true}],"activities":{"warm-up two-leaders":true,"ticket":true},"solutions":{"warm-up two-leaders":["tA","vAB1","oA","tC","vCA1","oC"]}}]]}],["assignment 1",{"$":"map","entries":[["p1",{"evidence":[{"concept":"voting","right":false,"helped":false,"misconception":"anyone-leads","source":{"kind":"question","topic":"voting","seed":"a1f11eb9e09303912edb","option":"reply-granted"}}],"activities":{"homework":true,"homework end":true}}]]}],["assignment 2",{"$":"map","entries":[["p1",{"evidence":[{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":0,"option":"a"}}],"activities":{"homework":true,"homework end":true}}]]}],["assignment 3",{"$":"map","entries":[]}]]', DEFAULT, 3078499565);
INSERT INTO three_armies.names VALUES ('album/BETFZN', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603793100}', DEFAULT, 666674536);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'BETFZN', 'holds', DEFAULT, 2645676629);
INSERT INTO three_armies.names VALUES ('class/BETFZN', 's1', 'Cam Young', DEFAULT, 571992756);
INSERT INTO three_armies.names VALUES ('class/94XT32', 's1', 'Ada', DEFAULT, 3264189164);
INSERT INTO three_armies.names VALUES ('class/BETFZN', 's2', 'Dev Adler', DEFAULT, 608753967);
INSERT INTO three_armies.names VALUES ('room/P6SWPK', 'm2', 'Cam Young', DEFAULT, 3242418418);
INSERT INTO three_armies.names VALUES ('roster/BETFZN', 'records', '3', DEFAULT, 3003532015);
INSERT INTO three_armies.names VALUES ('roster/BETFZN', 'record r1', '{"id":"r1","pseudonyms":["s1"],"entry":{"name":"Cam Young","family":"Young","id":"400","email":"400@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"line":0,"uploaded":{"upload_1":68},"points":{"upload_1":17},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":85},{"by":"owner","at":1767603796800,"uploaded":68}]}}', DEFAULT, 3466659540);
INSERT INTO three_armies.names VALUES ('roster/BETFZN', 'record r2', '{"id":"r2","pseudonyms":["s2"],"entry":{"name":"Dev Adler","family":"Adler","id":"401","email":"401@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"line":1,"uploaded":{"upload_1":104},"points":{"upload_1":26},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":130},{"by":"owner","at":1767603796800,"uploaded":104}]}}', DEFAULT, 3419738459);
INSERT INTO three_armies.names VALUES ('roster/BETFZN', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Ela Moss","family":"Moss","id":"402","email":"402@example.org","username":null,"section":"Lecture, Lab","meetsWith":"Lab"},"line":2,"uploaded":{"upload_1":50},"points":{"upload_1":null},"history":{"upload_1":[{"by":"owner","at":1767603796700,"uploaded":50}]}}', DEFAULT, 2016697415);
INSERT INTO three_armies.names VALUES ('album/VNPR4H', 'a1abfd410973b0111c215baa879b9edc', '{"bytes":67,"at":1767603797800}', DEFAULT, 3719338185);
INSERT INTO three_armies.names VALUES ('picture/a1abfd410973b0111c215baa879b9edc', 'VNPR4H', 'holds', DEFAULT, 4026054438);
INSERT INTO three_armies.names VALUES ('room/6KSBPV', 'm1', 'Xia', DEFAULT, 4279074578);
INSERT INTO three_armies.names VALUES ('room/6KSBPV', 'm2', 'Yul', DEFAULT, 564743701);
INSERT INTO three_armies.names VALUES ('room/6KSBPV', 'm3', 'Zed', DEFAULT, 1519797151);
INSERT INTO three_armies.names VALUES ('room/6KSBPV', 'm4', 'Ash', DEFAULT, 3991612130);
INSERT INTO three_armies.names VALUES ('room/6KSBPV', 'm5', 'Bix', DEFAULT, 2136430516);
INSERT INTO three_armies.names VALUES ('room/6DT82R', 'm1', 'Tia', DEFAULT, 3121397261);
INSERT INTO three_armies.names VALUES ('room/6DT82R', 'm2', 'Udo', DEFAULT, 2927164832);
INSERT INTO three_armies.names VALUES ('room/6DT82R', 'm3', 'Val', DEFAULT, 1965084598);
INSERT INTO three_armies.names VALUES ('room/6DT82R', 'm4', 'Wen', DEFAULT, 1285610937);
INSERT INTO three_armies.names VALUES ('room/JZGEDT', 'm1', 'Udo', DEFAULT, 1573544919);
INSERT INTO three_armies.names VALUES ('room/2MRTT9', 'm1', 'Ms Wu', DEFAULT, 382100577);
INSERT INTO three_armies.names VALUES ('room/2MRTT9', 'm2', '李明', DEFAULT, 183058112);
INSERT INTO three_armies.names VALUES ('room/2MRTT9', 'm3', 'Bo', DEFAULT, 3693549300);
INSERT INTO three_armies.names VALUES ('room/2MRTT9', 'm4', 'Cy', DEFAULT, 2889853533);
INSERT INTO three_armies.names VALUES ('room/2MRTT9', 'm5', 'Mei', DEFAULT, 580091253);
INSERT INTO three_armies.names VALUES ('room/NFRKF8', 'm1', 'Ada', DEFAULT, 2902751);
INSERT INTO three_armies.names VALUES ('room/PM36C2', 'm1', 'Dee', DEFAULT, 1851288927);
INSERT INTO three_armies.names VALUES ('room/PM36C2', 'm2', 'Eli', DEFAULT, 4031679194);
INSERT INTO three_armies.names VALUES ('class/94XT32', 's2', '王本', DEFAULT, 1415482312);
INSERT INTO three_armies.names VALUES ('room/FEMXKX', 'm2', 'Ada', DEFAULT, 3122822296);
INSERT INTO three_armies.names VALUES ('room/FEMXKX', 'm4', '王本', DEFAULT, 668746863);
INSERT INTO three_armies.names VALUES ('roster/94XT32', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Zoe","id":"1002","email":"s2@example.org","username":null},"line":2}', DEFAULT, 4235319376);
INSERT INTO three_armies.names VALUES ('class/94XT32', 'p1', 'Ada', DEFAULT, 1142677570);
INSERT INTO three_armies.names VALUES ('room/FZGY4H', 'm2', 'Ada', DEFAULT, 2590113920);
INSERT INTO three_armies.names VALUES ('roster/3K8XXQ', 'record rs1', '{"id":"rs1","pseudonyms":["s1"]}', DEFAULT, 2834678034);
INSERT INTO three_armies.names VALUES ('class/94XT32', 'p2', '王本', DEFAULT, 1842591501);
INSERT INTO three_armies.names VALUES ('room/SZHJ9P', 'm2', '王本', DEFAULT, 1332572512);
INSERT INTO three_armies.names VALUES ('room/MS5ENN', 'm2', 'Eve', DEFAULT, 2695648060);
INSERT INTO three_armies.names VALUES ('roster/2RA5Z8', 'record rs1', '{"id":"rs1","pseudonyms":["s1"]}', DEFAULT, 3009384044);
INSERT INTO three_armies.names VALUES ('class/2RA5Z8', 's1', 'Gus', DEFAULT, 3428480122);
INSERT INTO three_armies.names VALUES ('room/PVY8N9', 'm1', 'Ivy', DEFAULT, 1853075245);
INSERT INTO three_armies.names VALUES ('roster/94XT32', 'records', '3', DEFAULT, 913428254);
INSERT INTO three_armies.names VALUES ('roster/94XT32', 'record rs1', '{"id":"rs1","pseudonyms":["s1","p1"],"entry":{"name":"Ada","id":"1000","email":"s0@example.org","username":null},"line":0}', DEFAULT, 70665947);
INSERT INTO three_armies.names VALUES ('roster/94XT32', 'record rs2', '{"id":"rs2","pseudonyms":["s2","p2"],"entry":{"name":"王本","id":"1001","email":"s1@example.org","username":null},"line":1}', DEFAULT, 3966408870);
INSERT INTO three_armies.names VALUES ('class/3K8XXQ', 's1', 'Max', DEFAULT, 1957855545);
INSERT INTO three_armies.names VALUES ('room/7DVGD4', 'm2', 'Max', DEFAULT, 1433195480);
INSERT INTO three_armies.names VALUES ('room/GRFZD4', 'm1', 'Nia', DEFAULT, 2572144530);
INSERT INTO three_armies.names VALUES ('room/GRFZD4', 'm2', 'Oz', DEFAULT, 3336865589);
INSERT INTO three_armies.names VALUES ('room/GRFZD4', 'm3', 'Nia (2)', DEFAULT, 1167328153);
INSERT INTO three_armies.names VALUES ('room/GRFZD4', 'm4', 'Ray', DEFAULT, 2670069928);
INSERT INTO three_armies.names VALUES ('room/CBJQ9S', 'm1', 'Sam', DEFAULT, 2840025832);
INSERT INTO three_armies.names VALUES ('room/84SXHX', 'm1', 'Tao', DEFAULT, 1196478518);
INSERT INTO three_armies.names VALUES ('roster/K85FKB', 'records', '2', DEFAULT, 1868400908);
INSERT INTO three_armies.names VALUES ('roster/K85FKB', 'record r2', '{"id":"r2","pseudonyms":["p2"],"entry":{"name":"Uma","id":null,"email":"u2@example.org","username":"u2"},"line":1}', DEFAULT, 3974170203);
INSERT INTO three_armies.names VALUES ('class/K85FKB', 's1', 'Uma', DEFAULT, 2297486576);
INSERT INTO three_armies.names VALUES ('roster/K85FKB', 'record rs2', '{"id":"rs2","pseudonyms":["s2"],"into":"r2","rank":1}', DEFAULT, 1058676480);
INSERT INTO three_armies.names VALUES ('class/K85FKB', 's2', 'Uma (2)', DEFAULT, 3561859070);
INSERT INTO three_armies.names VALUES ('room/E7H3ZP', 'm3', 'Uma (2)', DEFAULT, 2260065516);
INSERT INTO three_armies.names VALUES ('room/E7H3ZP', 'm4', 'Uma', DEFAULT, 3124384826);
INSERT INTO three_armies.names VALUES ('snapshot/K85FKB', 'head', '{"version":"6 code link passphrase settings locked rehearsal listedOnly linksOnly meeting term students absent left deleted arrived rooms members round played expired missions lessons assignments attempts attemptRooms unscored worksheets earlierWork quizzes warmUp people portfolio shelves marking keepDays discussions plan","length":85,"sizes":[15890,1134,2230]}', DEFAULT, 1044478055);
INSERT INTO three_armies.names VALUES ('snapshot/K85FKB', '85/1/0', '[["first-scene",{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}]]', DEFAULT, 1096706536);
INSERT INTO three_armies.names VALUES ('snapshot/K85FKB', '85/2/0', '[["s1",{"evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"hGP1FpYMqoJP","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}},{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"6e36fdf4e9f8e312bc1c","option":"notebook-7-7-09:00"},"ticket":true},{"concept":"choosing","right":false,"helped":false,"misconception":"own-value","source":{"kind":"question","topic":"choosing","seed":"3155b901705a4227e5fa","option":"any-time"},"ticket":true}],"activities":{"warm-up":true,"game hGP1FpYMqoJP":true,"vote 1":true,"ticket":true},"solutions":{"warm-up":["s10","d11","d12","s20","d21","d22"]}}],["s2",{"evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"hGP1FpYMqoJP","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"95ec31cd7db35012cfed","option":"reject-2-nothing"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"},"ticket":true}],"activities":{"warm-up":false,"game hGP1FpYMqoJP":true,"vote 1":true,"ticket":true}}]]', DEFAULT, 3603771891);
INSERT INTO three_armies.names VALUES ('roster/K85FKB', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Uma","id":null,"email":"u1@example.org","username":"u1"},"line":0}', DEFAULT, 3963616593);
INSERT INTO three_armies.names VALUES ('room/NQ2DEW', 'm2', 'Uma', DEFAULT, 1685637118);
INSERT INTO three_armies.names VALUES ('class/K85FKB', 'p2', 'Uma (2)', DEFAULT, 1064967421);
INSERT INTO three_armies.names VALUES ('room/EYXEKW', 'm2', 'Uma (2)', DEFAULT, 3284878063);
INSERT INTO three_armies.names VALUES ('class/K85FKB', 'p1', 'Uma', DEFAULT, 241479262);
INSERT INTO three_armies.names VALUES ('room/5JCB5C', 'm2', 'Uma', DEFAULT, 2117028955);
INSERT INTO three_armies.names VALUES ('class/VMDGEY', 's1', 'Zoe Park', DEFAULT, 3894847457);
INSERT INTO three_armies.names VALUES ('class/VMDGEY', 's2', 'Abe Stone', DEFAULT, 1570977908);
INSERT INTO three_armies.names VALUES ('class/VMDGEY', 's3', 'E. Roth', DEFAULT, 1589165455);
INSERT INTO three_armies.names VALUES ('snapshot/VMDGEY', 'head', '{"version":"6 code link passphrase settings locked rehearsal listedOnly linksOnly meeting term students absent left deleted arrived rooms members round played expired missions lessons assignments attempts attemptRooms unscored worksheets earlierWork quizzes warmUp people portfolio shelves marking keepDays discussions plan","length":89,"sizes":[8190,1134,3691]}', DEFAULT, 3057208051);
INSERT INTO three_armies.names VALUES ('snapshot/VMDGEY', '89/0/0', '{"$":"parent","of":{"length":89,"size":15717,"last":"{\"type\":\"stepped\",\"step\":8,\"slide\":0,\"campaign\":true,\"roads\":\"CJVSRBTDVFMFJMKKHNWB\",\"at\":1767603909300}","state":{"$":"parent","of":{"code":"VMDGEY","link":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc","passphrase":"HVHnEAlVSkfkAITkN2OPIA.NPJZmhj-7YWFGxOj5ThJMZn_yw-2udNs3_uZ6AQFW4o","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"},"locked":false,"rehearsal":null,"listedOnly":false,"linksOnly":false,"meeting":1,"term":{"ended":[],"began":1767603899100,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":9},"ticketQuestions":{"1":[{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},{"concept":null,"text":"突袭之后还剩下什么？","options":[{"id":"a","text":"记录本"},{"id":"b","text":"什么都没有"}],"key":"b","explanation":{"text":"","misconceptions":{}}}]},"counted":{"1":{"game":true}}},"students":{"$":"map","entries":[["s2",{"token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw","place":{"room":"4WFPNN","seat":"A1","role":"player"}}],["s3",{"token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o","place":{"room":"4WFPNN","seat":"A2","role":"player"}}],["s1",{"token":"aiEiWA4QwZQrqp612RAQwIDT_JQSoBEiiIH3o9frS1A","place":{"room":"4WFPNN","seat":"P1","role":"player"}}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":3,"rooms":["4WFPNN"],"members":{"$":"map","entries":[["4WFPNN",{"$":"map","entries":[["m2","s2"],["m3","s3"],["m4","s1"],["m5","s1"],["m6","s2"],["m7","s3"]]}]]},"round":1,"played":[{"round":1,"room":"4WFPNN","session":"IuMT1JJ_THfR","at":1767603900900,"lesson":null,"gone":false,"roomNumber":1}],"expired":{"$":"map","entries":[]},"missions":{"$":"map","entries":[]},"lessons":{"$":"line","line":1,"size":1},"assignments":[],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"earlierWork":{"$":"map","entries":[]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"447a26c06a0fd5c46f4b"},{"concept":"accepting","seed":"e5a1b3da9b13e11c6833"},{"concept":"choosing","seed":"b0a95ceb1e25ee1002f1"},{"concept":"majorities","seed":"e8b6fc6436459f4b3b98"},{"concept":"reporting","seed":"eae365c691bd5075a430"},{"concept":"promising","seed":"400ee587fe29749c17dc"},{"concept":"accepting","seed":"93fa455c08ab905f270f"},{"own":0},{"own":1}]],["ticket-1-s2",[{"concept":"promising","seed":"86bcbcdf6a545c99efb5"},{"concept":"accepting","seed":"0849c2c38f9bcf636c12"},{"concept":"choosing","seed":"80f1865b29ad09ad20f2"},{"concept":"majorities","seed":"03d9146d1608d0756fff"},{"concept":"reporting","seed":"a4cbd9dbc9601786f580"}]],["ticket-1-s3",[{"concept":"promising","seed":"bc8e683b00778aa0eecf"}]]]},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":2,"size":3}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["IuMT1JJ_THfR",{"scope":{"meeting":1},"marked":true}]]},"gradeBy":"understanding","leftOut":[],"changes":25}},"keepDays":null,"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"vote","question":{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},"origin":null,"stage":"revealed","first":{"$":"map","entries":[["s1","b"],["s2","a"]]},"second":{"$":"map","entries":[]},"skipped":true}},{"$":"parent","of":{"number":2,"meeting":1,"step":"talk","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"IuMT1JJ_THfR","seq":7,"at":800,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"since":1767603904300,"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]},"film":{"before":["opening","pause"],"after":[1,"charge"]},"shot":null}}]},"plan":{"steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"brief","minutes":3,"id":"brief","slideNotes":{"problem":"Begin with the two generals."}},{"kind":"slides","minutes":5,"id":"own","title":"Quorums","notes":"Go slowly.","slides":["# Quorums","- 多数派"]},{"kind":"vote","minutes":2,"id":"vote","question":{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"}},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket","questions":[{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"},{"text":"突袭之后还剩下什么？","options":["记录本","什么都没有"],"answer":1}]},{"kind":"end","minutes":null,"id":"end"}],"at":8,"slide":0,"beat":0,"since":1767603909300,"round":1,"held":null,"finished":["door","brief","own","vote","game","talk","ticket"],"previous":null,"campaign":true,"roads":"CJVSRBTDVFMFJMKKHNWB"}}},"commands":["instructor:command-332","instructor:command-333","instructor:command-334","instructor:command-335","instructor:command-336","instructor:command-337","instructor:command-338","s1:command-339","s2:command-340","instructor:command-341","instructor:command-342","instructor:command-343","instructor:command-344","instructor:command-345","instructor:command-346","instructor:command-347","instructor:command-348","instructor:command-349","instructor:command-350","instructor:command-351","instructor:command-354","instructor:command-356","instructor:command-357","instructor:command-358","s1:command-359","s1:command-360","s1:command-361","s1:command-362","s1:command-363","s1:command-364","s1:command-365","s1:command-366","s1:command-367","s1:command-368","s1:command-369","s1:command-370","s1:command-371","s1:command-372","s1:command-373","s1:command-374","s1:command-375","s1:command-376","s2:command-377","s2:command-378","s2:command-379","s2:command-380","s2:command-381","s2:command-382","s2:command-383","s2:command-384","s2:command-385","s2:command-386","s3:command-387","s3:command-388","instructor:command-389"],"homework":[],"people":{"$":"set","values":[]}}}', DEFAULT, 1385616141);
INSERT INTO three_armies.names VALUES ('snapshot/VMDGEY', '89/1/0', '[["first-scene",{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}]]', DEFAULT, 707611181);
INSERT INTO three_armies.names VALUES ('snapshot/VMDGEY', '89/2/0', '[["s1",{"evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"vote","discussion":1,"option":"b"}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"447a26c06a0fd5c46f4b","option":"reject-3-nothing"},"ticket":true},{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"e5a1b3da9b13e11c6833","option":"notebook-3-5-05:00"},"ticket":true},{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"b0a95ceb1e25ee1002f1","option":"no-time"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"e8b6fc6436459f4b3b98","option":"count-1"},"ticket":true},{"concept":"reporting","right":false,"helped":false,"misconception":"report-unaccepted","source":{"kind":"question","topic":"reporting","seed":"eae365c691bd5075a430","option":"report-4-04:00"},"ticket":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"400ee587fe29749c17dc","option":"reject-6-3-06:00"},"ticket":true},{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"93fa455c08ab905f270f","option":"notebook-2-3-07:00"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"own","index":0,"option":"b"},"ticket":true},{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":1,"option":"b"},"ticket":true}],"activities":{"vote 1":true,"game IuMT1JJ_THfR":true,"ticket":true}}],["s2",{"evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"vote","discussion":1,"option":"a"}},{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"IuMT1JJ_THfR","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"86bcbcdf6a545c99efb5","option":"reject-2-1-07:00"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"0849c2c38f9bcf636c12","option":"accepted-4-4-06:00"},"ticket":true},{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"80f1865b29ad09ad20f2","option":"time-04:00"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"03d9146d1608d0756fff","option":"count-1"},"ticket":true},{"concept":"reporting","right":false,"helped":false,"misconception":"report-nothing","source":{"kind":"question","topic":"reporting","seed":"a4cbd9dbc9601786f580","option":"report-nothing"},"ticket":true}],"activities":{"vote 1":true,"game IuMT1JJ_THfR":true,"ticket":true}}],["s3",{"evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"bc8e683b00778aa0eecf","option":"prepare-8"},"ticket":true}],"activities":{"ticket":true}}]]', DEFAULT, 1858809565);
INSERT INTO three_armies.names VALUES ('class/VMDGEY', 'p1', 'Zoe Park', DEFAULT, 1908720096);
INSERT INTO three_armies.names VALUES ('class/VMDGEY', 'p2', 'Abe Stone', DEFAULT, 708700804);
INSERT INTO three_armies.names VALUES ('class/VMDGEY', 'p3', 'Mia Holt', DEFAULT, 1031028371);
INSERT INTO three_armies.names VALUES ('class/VMDGEY', 's4', 'Lev', DEFAULT, 1850926098);
INSERT INTO three_armies.names VALUES ('roster/VMDGEY', 'record r5', '{"id":"r5","pseudonyms":["s4"],"apart":true}', DEFAULT, 1895069560);
INSERT INTO three_armies.names VALUES ('roster/VMDGEY', 'records', '5', DEFAULT, 3852410728);
INSERT INTO three_armies.names VALUES ('roster/VMDGEY', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Zoe Park","id":"200","email":"student0@example.org","username":null,"canvasId":"440","section":"Lab A"},"line":0,"link":"IMx4BdwZdPmJI0LHmb0O81YgrIOcMr8S"}', DEFAULT, 2578156450);
INSERT INTO three_armies.names VALUES ('roster/VMDGEY', 'record r2', '{"id":"r2","pseudonyms":["s2","p2"],"entry":{"name":"Abe Stone","id":"201","email":"student1@example.org","username":null,"canvasId":"441","section":"Lab A"},"line":1,"link":"MQgfjKxoF5ckeYGcz43G_VX_i2KwGJdk","history":{"meeting_1":[{"by":"owner","at":1767603911200,"understanding":85,"note":true}]},"adjustments":{"meeting_1":{"understanding":85,"note":"His phone died."}}}', DEFAULT, 2601336338);
INSERT INTO three_armies.names VALUES ('roster/VMDGEY', 'record r3', '{"id":"r3","pseudonyms":["p3"],"entry":{"name":"Mia Holt","id":"202","email":"student2@example.org","username":null,"canvasId":"442","section":"Lab B"},"line":2,"link":"kxvkecSXT1EUeIon6g5kTEYpQP-B95ue","history":{"meeting_1":[{"by":"owner","at":1767603911300,"excused":true}]},"adjustments":{"meeting_1":{"excused":true}}}', DEFAULT, 3505015140);
INSERT INTO three_armies.names VALUES ('roster/VMDGEY', 'record r4', '{"id":"r4","pseudonyms":[],"entry":{"name":"Eli Roth","id":"203","email":"student3@example.org","username":null,"canvasId":"443","section":"Lab B"},"line":3,"link":"aNrIBbJxL8uf5oPFuNJWou_u2IevgBzW","history":{"all":[{"by":"owner","at":1767603910900,"action":"merge"},{"by":"owner","at":1767603911000,"action":"separate"},{"by":"owner","at":1767603911100,"action":"merge"}],"homework_1":[{"by":"owner","at":1767603911400,"until":1769904000000}]},"adjustments":{"homework_1":{"until":1769904000000}}}', DEFAULT, 1164192007);
INSERT INTO three_armies.names VALUES ('roster/VMDGEY', 'record rs3', '{"id":"rs3","pseudonyms":["s3"],"apart":true,"into":"r4","rank":1}', DEFAULT, 1379170949);
INSERT INTO three_armies.names VALUES ('class/KJN27C', 's2', 'Bob', DEFAULT, 1307312012);
INSERT INTO three_armies.names VALUES ('class/KJN27C', 'p2', 'Bob', DEFAULT, 3414134050);
INSERT INTO three_armies.names VALUES ('class/KJN27C', 'p3', 'Cat', DEFAULT, 2643089018);
INSERT INTO three_armies.names VALUES ('class/KJN27C', 's4', 'Dan', DEFAULT, 1360205627);
INSERT INTO three_armies.names VALUES ('class/KJN27C', 'p4', 'Dan', DEFAULT, 3615974805);
INSERT INTO three_armies.names VALUES ('roster/KJN27C', 'record rs2', '{"id":"rs2","pseudonyms":["s2","p2"]}', DEFAULT, 2442426570);
INSERT INTO three_armies.names VALUES ('roster/KJN27C', 'record rs3', '{"id":"rs3","pseudonyms":["s3","p3"]}', DEFAULT, 1903164760);
INSERT INTO three_armies.names VALUES ('roster/KJN27C', 'record rs4', '{"id":"rs4","pseudonyms":["s4","p4"]}', DEFAULT, 3189665637);
INSERT INTO three_armies.names VALUES ('room/F9BF7X', 'm1', 'Kai', DEFAULT, 519128768);
INSERT INTO three_armies.names VALUES ('room/F9BF7X', 'm2', 'Lou', DEFAULT, 3600571220);
INSERT INTO three_armies.names VALUES ('room/F9BF7X', 'm3', 'Mo', DEFAULT, 3828718295);
INSERT INTO three_armies.names VALUES ('room/F9BF7X', 'm4', 'Ned', DEFAULT, 3389502178);
INSERT INTO three_armies.names VALUES ('room/VHNJRA', 'm2', 'Lea', DEFAULT, 1483182144);
INSERT INTO three_armies.names VALUES ('room/VHNJRA', 'm3', 'Moe', DEFAULT, 2571632468);
INSERT INTO three_armies.names VALUES ('room/VHNJRA', 'm4', 'Noa', DEFAULT, 776755460);
INSERT INTO three_armies.names VALUES ('room/VHNJRA', 'm5', 'Oli', DEFAULT, 924369266);
INSERT INTO three_armies.names VALUES ('room/VHNJRA', 'm6', 'Pam', DEFAULT, 3573671355);
INSERT INTO three_armies.names VALUES ('room/VHNJRA', 'm7', 'Quy', DEFAULT, 3721897236);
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
