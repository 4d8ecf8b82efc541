SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA three_armies;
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
    checksum bigint GENERATED ALWAYS AS (hashtextextended(((((stream || ' '::text) || member) || ' '::text) || name), (0)::bigint)) STORED
);
CREATE TABLE three_armies.version (
    number integer NOT NULL
);
INSERT INTO three_armies.heads VALUES ('room/HYKH8V', 10, 1767603633400, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/5EE4R5', 10, 1767603627000, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/QLneFxevfU9J', 42, 1767603658100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/EWCC7Q', 9, 1767603658100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/hQcxuZSUwdf0', 12, 1767603670900, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/326RWQ', 21, 1767603684300, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/W32DEX', 8, 1767603627900, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/ZFBX7W', 135, 1767603681100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/7XS0wdYL3AZn', 24, 1767603635700, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/rdjlApRJCoTt', 18, 1767603617000, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/3PS94Q', 21, 1767603617100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/4SH5QD', 9, 1767603636200, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/972TN7', 8, 1767603659700, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/SJWVQQ', 30, 1767603684600, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/JRDWRA', 19, 1767603629400, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/BB2OpuTINiUJ', 12, 1767603644600, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/yYHChOFzMbn1', 44, 1767603608700, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Ki8CogqyHl-3', 12, 1767603651800, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/K778B8', 15, 1767603608900, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('key/links', 1, 1767603609500, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/22H2J5', 7, 1767603609900, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/HnPw0G_W9ERE', 10, 1767603609900, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/NP8ENJ', 5, 1767603630000, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/JDFHB5', 12, 1767603651800, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Pqx2oBjM3jOY', 23, 1767603639500, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/GY3KYW', 61, 1767603631100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Y-GUXk_HGrwV', 13, 1767603621300, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/8BXPDT', 10, 1767603621300, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/YYEX99', 12, 1767603611200, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/BQVWEeWf8Dkn', 11, 1767603612200, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/5T8K9Z', 25, 1767603677900, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/_9aM2jqqmTzZ', 7, 1767603640700, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/mdotUWaB42gJ', 20, 1767603661400, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/fvSqOG5SU0jb', 10, 1767603624100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/WYST8R', 9, 1767603624100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/FHVTK3', 9, 1767603640800, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/SMHWNQ', 10, 1767603662100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/42VDVW', 109, 1767603662100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/fGdgpDFCbz7m', 9, 1767603633100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/QGTADK', 11, 1767603633100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/KWFNVW', 12, 1767603633100, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/WbXmPqas1_M2', 20, 1767603662900, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/PPXGM7', 20, 1767603648800, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/qRjb4GZuXZ8o', 8, 1767603686300, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/XZ0UuQJmS-jA', 8, 1767603683700, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/5VBPDM', 33, 1767603686900, 3, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/s2pABWcnZ4Zi', 8, 1767603687100, 3, DEFAULT);
INSERT INTO three_armies.log VALUES ('room/K778B8', 0, '', '{"type":"opened","code":"K778B8","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}
{"type":"joined","member":"m1","token":"LKx8zBsPtlZNx61OwtfmxDyZqXGC_LxNn0c7p2j-tp0"}', 2389043848);
INSERT INTO three_armies.log VALUES ('room/K778B8', 2, 'm1:command-1', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 660267917);
INSERT INTO three_armies.log VALUES ('room/K778B8', 3, '', '{"type":"joined","member":"m2","token":"PD9NZmgfXCPwNbKbkTj9oWVSGmQvWc9fnVPebgGToog"}', 1764777158);
INSERT INTO three_armies.log VALUES ('room/K778B8', 4, '', '{"type":"joined","member":"m3","token":"eOCpv1xWt3Og2MhpD8H5A-2rgxOxuKVf2ildPtAALfM"}', 1812690174);
INSERT INTO three_armies.log VALUES ('room/K778B8', 5, '', '{"type":"joined","member":"m4","token":"fQaVQ8hLa8ntZQxaZ3UOrKhvVzk8r4FgFqCxUlvE8SU"}', 1919973297);
INSERT INTO three_armies.log VALUES ('room/K778B8', 6, '', '{"type":"joined","member":"m5","token":"EqOtWjUnkOG1L7F18ZlkbnPXIsqxQiZwle8FHJtmA1A"}', 3623572458);
INSERT INTO three_armies.log VALUES ('room/K778B8', 7, 'm2:command-2', '{"type":"sat","member":"m2","seat":"P1"}', 791154287);
INSERT INTO three_armies.log VALUES ('room/K778B8', 8, 'm3:command-4', '{"type":"sat","member":"m3","seat":"A1"}', 1118537767);
INSERT INTO three_armies.log VALUES ('room/K778B8', 9, 'm4:command-5', '{"type":"sat","member":"m4","seat":"A2"}', 2663513336);
INSERT INTO three_armies.log VALUES ('room/K778B8', 10, 'm5:command-6', '{"type":"commanded","member":"m5"}', 2889196475);
INSERT INTO three_armies.log VALUES ('room/K778B8', 11, 'm1:command-7', '{"type":"manned","seat":"P2","bot":true}', 1187256410);
INSERT INTO three_armies.log VALUES ('room/K778B8', 12, 'm1:command-8', '{"type":"begun","session":"yYHChOFzMbn1"}', 595045103);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 0, '', '{"format":"three-armies.record/1","id":"yYHChOFzMbn1","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 2998146675);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 5, 'm2:command-9', '{"seq":5,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":8,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}', 1247042028);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 9, '', '{"seq":9,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 323169325);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 11, 'm3:command-10', '{"seq":11,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 1320748125);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 13, 'm4:command-11', '{"seq":13,"at":1300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1800,"fate":"arrive","until":null}', 2289547622);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 15, '', '{"seq":15,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 283074668);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 16, '', '{"seq":16,"at":1800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 4252061909);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 17, 'm2:command-12', '{"seq":17,"at":1900,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1900,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1900,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2400,"fate":"arrive","until":null}
{"seq":20,"at":1900,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 2803965728);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 21, '', '{"seq":21,"at":2400,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 3513184623);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 23, 'm3:command-13', '{"seq":23,"at":2500,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2500,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3000,"fate":"arrive","until":null}', 529228842);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 25, '', '{"seq":25,"at":3000,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 1867773338);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 26, 'm4:command-14', '{"seq":26,"at":3100,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3100,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3600,"fate":"arrive","until":null}', 3278123272);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 28, '', '{"seq":28,"at":3600,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 4221433139);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 29, 'm2:command-15', '{"seq":29,"at":3700,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 4168483311);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 30, 'm2:command-16', '{"seq":30,"at":3800,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3800,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4300,"fate":"arrive","until":null}', 3072166410);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 32, 'm5:command-17', '{"seq":32,"at":3900,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":5300,"fate":"arrive","until":null}', 1709448110);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 33, 'm5:command-18', '{"seq":33,"at":4000,"type":"departed","letter":"e2rbpwwq12cw","copy":2,"due":5800,"fate":"arrive","until":null}', 2736055742);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 34, 'm5:command-19', '{"seq":34,"at":4100,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":null,"fate":"arrive","until":null}', 1700279068);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 35, 'm5:command-20', '{"seq":35,"at":4200,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}', 3240709626);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 37, 'm5:command-21', '{"seq":37,"at":4300,"type":"captured","letter":"e2rbpwwq12cw","copy":2}', 1516739564);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 38, 'm4:command-22', '{"seq":38,"at":4400,"type":"wrote","by":"A2","notebook":{"promised":1,"accepted":null}}', 2282532873);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 39, 'm2:command-23', '{"seq":39,"at":4500,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 944492811);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 40, 'm1:command-24', '{"seq":40,"at":4600,"type":"paused"}', 1814886634);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 41, 'm1:command-26', '{"seq":41,"at":4600,"type":"resumed"}', 3792033715);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 42, 'm1:command-27', '{"seq":42,"at":4700,"type":"dawn","ends":5700}', 204342945);
INSERT INTO three_armies.log VALUES ('session/yYHChOFzMbn1', 43, '', '{"seq":43,"at":5700,"type":"ended"}', 4176139659);
INSERT INTO three_armies.log VALUES ('room/K778B8', 13, '', '{"type":"over"}', 2768309648);
INSERT INTO three_armies.log VALUES ('room/K778B8', 14, 'm1:command-28', '{"type":"released"}', 2532466574);
INSERT INTO three_armies.log VALUES ('key/links', 0, '', '{"key":"8tMToF1kvW6HT0ntGrT-GFtlr8s0sWCIJvaWpvXDk14"}', 2515644317);
INSERT INTO three_armies.log VALUES ('room/22H2J5', 0, '', '{"type":"opened","code":"22H2J5","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":60000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"v9024qCnVyj4ZYybeVPV8sYJJbYTRAohMLg5U4ZqJ-A"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"HnPw0G_W9ERE"}', 1912288968);
INSERT INTO three_armies.log VALUES ('session/HnPw0G_W9ERE', 0, '', '{"format":"three-armies.record/1","id":"HnPw0G_W9ERE","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","parent":{"session":"yYHChOFzMbn1","seq":7}}
{"seq":1,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":4,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":5,"at":600,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":600,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":600,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":600,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":600,"type":"paused"}', 983085004);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 0, '', '{"type":"opened","code":"YYEX99","settings":{"armies":2,"acceptRule":"seed","tent":"separate","wishes":["06:00","07:00"],"level":"guided","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"TWSp_1E_8eN_DuqMlGYB3DaubEPzpYRW9sVFXHxitJQ"}', 2418297285);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 2, '', '{"type":"joined","member":"m2","token":"lqk-5-bMCZRdvP655v8Xljdt3MtGNZL3QICZmFzk7UM"}', 1347189990);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 3, '', '{"type":"joined","member":"m3","token":"JxYPLnQYPqzjsEYZClegOCLt3_r7fQH35jN-PxhuCF4"}', 298058034);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 4, 'm3:command-29', '{"type":"sat","member":"m3","seat":"P1"}', 2326111192);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 5, 'm3:command-30', '{"type":"stood","member":"m3"}', 1281653024);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 6, 'm3:command-31', '{"type":"left","member":"m3"}', 1052242940);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 7, 'm1:command-32', '{"type":"sat","member":"m1","seat":"P1"}', 2409500557);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 8, 'm2:command-33', '{"type":"sat","member":"m2","seat":"A1"}', 3897943230);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 9, 'm1:command-34', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 1695513332);
INSERT INTO three_armies.log VALUES ('room/YYEX99', 11, 'm1:command-35', '{"type":"begun","session":"BQVWEeWf8Dkn"}', 1117718450);
INSERT INTO three_armies.log VALUES ('session/BQVWEeWf8Dkn', 0, '', '{"format":"three-armies.record/1","id":"BQVWEeWf8Dkn","armies":2,"acceptRule":"seed","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"guided","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3219871940);
INSERT INTO three_armies.log VALUES ('session/BQVWEeWf8Dkn', 5, 'm1:command-36', '{"seq":5,"at":200,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":200,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":700,"fate":"arrive","until":null}', 204441237);
INSERT INTO three_armies.log VALUES ('session/BQVWEeWf8Dkn', 7, '', '{"seq":7,"at":700,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 617168967);
INSERT INTO three_armies.log VALUES ('session/BQVWEeWf8Dkn', 8, 'm1:command-38', '{"seq":8,"at":900,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":900,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1400,"fate":"arrive","until":null}', 1305885455);
INSERT INTO three_armies.log VALUES ('session/BQVWEeWf8Dkn', 10, 'm1:command-39', '{"seq":10,"at":1000,"type":"paused"}', 3159464361);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 0, '', '{"type":"opened","code":"GY3KYW","link":"qF4p9GBNI0emJlUieAoZi7J7W1XPBlJAp3YOxLNCUsY","passphrase":"Plrh8nVBdepX6IWKoW-VSg.C8xx3vaQw_ZUkoH_uqg-wMtCOnhXc5l4AkS7qMu7MgY","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 2680504456);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 2, '', '{"type":"relinked","link":"StkB7NEqZHLw9hoEIdhBHHKixvxrzvqWPTx9cnlpslo"}', 755640245);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 3, '', '{"type":"relinked","link":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 600151483);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 4, 'instructor:command-40', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 2655753894);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 5, 'instructor:command-41', '{"type":"kept","days":90}', 796844375);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 6, '', '{"type":"arrived","student":"s1","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}', 1134588626);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 7, '', '{"type":"arrived","student":"s2","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}', 2867564719);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 8, '', '{"type":"arrived","student":"s3","token":"TDAS3O2H1P_AvoKm1J-JdwIdnf468s4upSykf0mDMns"}', 885143927);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 9, 'instructor:command-42', '{"type":"deleted","who":["s3"]}', 1660622629);
INSERT INTO three_armies.log VALUES ('session/Y-GUXk_HGrwV', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 596730807);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 10, 'instructor:command-43', '{"type":"roomed","room":"3PS94Q"}
{"type":"placed","student":"s1","place":{"room":"3PS94Q","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"3PS94Q","seat":"P2","role":"player"}}', 287400301);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 0, '', '{"type":"opened","code":"3PS94Q","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"GY3KYW"}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 4241887061);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 13, '', '{"type":"enrolled","room":"3PS94Q","members":{"m2":"s1","m3":"s2"}}', 1523359871);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 2, '', '{"type":"joined","member":"m2","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}
{"type":"joined","member":"m3","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 3701060720);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 14, 'instructor:command-44', '{"type":"placed","student":"s2","place":null}', 553829548);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 6, '', '{"type":"left","member":"m3"}', 264795361);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 15, 'instructor:command-45', '{"type":"placed","student":"s1","place":{"room":"3PS94Q","seat":"A1","role":"player"}}', 399495101);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 7, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"A1"}', 2423416957);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 16, 'instructor:command-46', '{"type":"placed","student":"s2","place":{"room":"3PS94Q","seat":"P1","role":"player"}}', 280532695);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 17, '', '{"type":"enrolled","room":"3PS94Q","members":{"m4":"s2"}}', 3741762625);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 9, '', '{"type":"joined","member":"m4","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m4","seat":"P1"}', 2585550537);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 18, 'instructor:command-47', '{"type":"placed","student":"s1","place":{"room":"3PS94Q","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"3PS94Q","seat":"A1","role":"player"}}', 1742650495);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 11, '', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m4"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}', 2367108090);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 15, 'm1:command-48', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 270596668);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 17, 'm1:command-49', '{"type":"begun","session":"rdjlApRJCoTt"}', 2608942343);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 0, '', '{"format":"three-armies.record/1","id":"rdjlApRJCoTt","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3130456433);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 20, '', '{"type":"played","room":"3PS94Q","session":"rdjlApRJCoTt","at":1767603614800,"scope":{"meeting":1}}', 590810238);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 5, 'm2:command-50', '{"seq":5,"at":400,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":400,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":900,"fate":"arrive","until":null}', 109431042);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 7, '', '{"seq":7,"at":900,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2831172650);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 8, 'm4:command-51', '{"seq":8,"at":1000,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1000,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1500,"fate":"arrive","until":null}', 141203354);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 10, 'm2:command-52', '{"seq":10,"at":1100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}
{"seq":11,"at":1100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":1600,"fate":"arrive","until":null}', 3659602509);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 12, '', '{"seq":12,"at":1500,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 111732621);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 13, '', '{"seq":13,"at":1600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 2218710932);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 14, 'm4:command-53', '{"seq":14,"at":1700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}}
{"seq":15,"at":1700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":2200,"fate":"arrive","until":null}', 593880154);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 21, 'instructor:command-54', '{"type":"frozen","ask":1,"rooms":["3PS94Q"],"truths":{"3PS94Q":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":null,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"3PS94Q":{"session":"rdjlApRJCoTt","seq":15}}}', 1343666297);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 18, '', '{"type":"frozen","still":false}', 638027013);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 16, '', '{"seq":16,"at":1900,"type":"paused"}', 2424233522);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 22, 's2:command-55', '{"type":"guessed","ask":1,"student":"s2","guess":{"chosen":false,"value":null,"open":true,"known":[]},"grades":{"chosen":"right","value":null,"open":"lucky","known":null}}', 3870987301);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 23, 's1:command-56', '{"type":"guessed","ask":1,"student":"s1","guess":{"chosen":true,"value":"06:00","open":false,"known":["P1"]},"grades":{"chosen":"wrong","value":"wrong","open":"wrong","known":"wrong"}}', 3945892667);
INSERT INTO three_armies.log VALUES ('session/rdjlApRJCoTt', 17, 'm1:command-57', '{"seq":17,"at":1900,"type":"ended"}', 1581501617);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 19, '', '{"type":"over"}', 2886366084);
INSERT INTO three_armies.log VALUES ('room/8BXPDT', 8, 'm2:command-63', '{"type":"replied","question":0,"answer":false,"seq":7}', 3255591189);
INSERT INTO three_armies.log VALUES ('session/Y-GUXk_HGrwV', 8, 'm2:command-64', '{"seq":8,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 2970665713);
INSERT INTO three_armies.log VALUES ('session/Y-GUXk_HGrwV', 10, 'm2:command-65', '{"seq":10,"at":2400,"type":"dawn","ends":2900}', 4075686334);
INSERT INTO three_armies.log VALUES ('session/Y-GUXk_HGrwV', 11, '', '{"seq":11,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2351146922);
INSERT INTO three_armies.log VALUES ('session/Y-GUXk_HGrwV', 12, '', '{"seq":12,"at":2900,"type":"ended"}', 2109301613);
INSERT INTO three_armies.log VALUES ('room/8BXPDT', 9, '', '{"type":"over"}', 3695104339);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 18, 'm1:command-101', '{"seq":18,"at":2100,"type":"wrote","by":"P1","notebook":{"state":"committed"}}', 3547782313);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 24, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"progress","right":true,"helped":false,"source":{"kind":"move","session":"rdjlApRJCoTt","seq":10,"seat":"P1","decision":"move 1","command":{"type":"prepare","to":["A1"],"n":3},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"rdjlApRJCoTt","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"rdjlApRJCoTt","seq":14,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game rdjlApRJCoTt","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game rdjlApRJCoTt","done":true}
{"type":"marked","session":"rdjlApRJCoTt"}', 2083314393);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 29, 'instructor:command-58', '{"type":"shown","ask":1}', 1029311018);
INSERT INTO three_armies.log VALUES ('room/3PS94Q', 20, '', '{"type":"thawed"}', 2380994681);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 30, 'instructor:command-59', '{"type":"thawed","ask":1}', 1681220260);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 31, 'instructor:command-60', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 261684152);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 32, 'instructor:command-61', '{"type":"assigned","assignment":1,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}},"own":true,"title":"Week 3","until":null}', 3157073967);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 33, 'instructor:command-62', '{"type":"assignment-set","assignment":1,"open":true,"until":1769904000000}', 2980724889);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 34, '', '{"type":"attempted","assignment":1,"person":"p1","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI","room":"8BXPDT","role":"A1","at":1767603618400}', 3132273805);
INSERT INTO three_armies.log VALUES ('room/8BXPDT', 0, '', '{"type":"opened","code":"8BXPDT","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"GY3KYW","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1826820329);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 35, '', '{"type":"enrolled","room":"8BXPDT","members":{"m2":"p1"}}', 1913349156);
INSERT INTO three_armies.log VALUES ('room/8BXPDT', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"Y-GUXk_HGrwV"}', 2994480363);
INSERT INTO three_armies.log VALUES ('session/Y-GUXk_HGrwV', 0, '', '{"format":"three-armies.record/1","id":"Y-GUXk_HGrwV","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2954212252);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 36, '', '{"type":"played","room":"8BXPDT","session":"Y-GUXk_HGrwV","at":1767603618400,"lesson":"first-promise","scope":{"assignment":1}}', 3514080603);
INSERT INTO three_armies.log VALUES ('session/Y-GUXk_HGrwV', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 959665265);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 37, '', '{"type":"scored","room":"8BXPDT","result":{"lasted":2900,"outcome":"undecided","goals":[true,true],"broken":[],"answers":["right"],"acted":true,"ended":1767603621300}}', 1173898830);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 38, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"Y-GUXk_HGrwV","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"Y-GUXk_HGrwV 0","option":"false"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"Y-GUXk_HGrwV"}', 2555333601);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 42, '', '{"type":"attempted","assignment":1,"person":"p2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ","room":"WYST8R","role":"A1","at":1767603621400}', 3153091948);
INSERT INTO three_armies.log VALUES ('room/WYST8R', 0, '', '{"type":"opened","code":"WYST8R","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"GY3KYW","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 2313229172);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 43, '', '{"type":"enrolled","room":"WYST8R","members":{"m2":"p2"}}', 2072889036);
INSERT INTO three_armies.log VALUES ('room/WYST8R', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"fvSqOG5SU0jb"}', 3355965325);
INSERT INTO three_armies.log VALUES ('session/fvSqOG5SU0jb', 0, '', '{"format":"three-armies.record/1","id":"fvSqOG5SU0jb","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3569683991);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 44, '', '{"type":"played","room":"WYST8R","session":"fvSqOG5SU0jb","at":1767603621400,"lesson":"first-promise","scope":{"assignment":1}}', 540098592);
INSERT INTO three_armies.log VALUES ('session/fvSqOG5SU0jb', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 3847067555);
INSERT INTO three_armies.log VALUES ('session/fvSqOG5SU0jb', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3674457749);
INSERT INTO three_armies.log VALUES ('session/fvSqOG5SU0jb', 8, 'm2:command-66', '{"seq":8,"at":2200,"type":"dawn","ends":2700}', 1398429517);
INSERT INTO three_armies.log VALUES ('session/fvSqOG5SU0jb', 9, '', '{"seq":9,"at":2700,"type":"ended"}', 2145331249);
INSERT INTO three_armies.log VALUES ('room/WYST8R', 8, '', '{"type":"over"}', 2656318693);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 45, '', '{"type":"scored","room":"WYST8R","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603624100}}', 2384411360);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 46, '', '{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}
{"type":"marked","session":"fvSqOG5SU0jb"}', 182835287);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 49, '', '{"type":"attempted","assignment":1,"person":"p3","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU","room":"5EE4R5","role":"A1","at":1767603624200}', 2291883824);
INSERT INTO three_armies.log VALUES ('room/5EE4R5', 0, '', '{"type":"opened","code":"5EE4R5","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"GY3KYW","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1175824812);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 50, '', '{"type":"enrolled","room":"5EE4R5","members":{"m2":"p3"}}', 181248384);
INSERT INTO three_armies.log VALUES ('room/5EE4R5', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"vy4-5_d5nLgA"}', 4203162602);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 58, 's1:command-84', '{"type":"handed-in","key":"5d5c62252d8cc4eea2cf8087","student":"s1","sheet":{"lessons":{"crossing":{"times":2,"best":1,"goals":2}},"mistakes":{"G1":1}}}', 3769526927);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 59, '', '{"type":"visited"}', 2157643581);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 60, '', '{"type":"listed","only":true}', 664072653);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 51, '', '{"type":"played","room":"5EE4R5","session":"vy4-5_d5nLgA","at":1767603624200,"lesson":"first-promise","scope":{"assignment":1}}', 3477150656);
INSERT INTO three_armies.log VALUES ('room/5EE4R5', 8, '', '{"type":"over"}', 57108959);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 52, '', '{"type":"scored","room":"5EE4R5","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603626900}}', 3212575351);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 53, '', '{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework end","done":false}
{"type":"marked","session":"vy4-5_d5nLgA"}', 49494311);
INSERT INTO three_armies.log VALUES ('room/5EE4R5', 9, '', '{"type":"cleared"}', 1691105971);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 56, '', '{"type":"erased","session":"vy4-5_d5nLgA"}', 676825136);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 0, '', '{"type":"opened","code":"JRDWRA","link":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 1283174997);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 2, '', '{"type":"arrived","student":"s1","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 1254506630);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 3, 'instructor:command-68', '{"type":"roomed","room":"W32DEX"}
{"type":"placed","student":"s1","place":{"room":"W32DEX","seat":"P1","role":"player"}}', 720151286);
INSERT INTO three_armies.log VALUES ('room/W32DEX', 0, '', '{"type":"opened","code":"W32DEX","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"JRDWRA"}
{"type":"joined","member":"m1","token":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA"}', 435314902);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 5, '', '{"type":"enrolled","room":"W32DEX","members":{"m2":"s1"}}', 2244640609);
INSERT INTO three_armies.log VALUES ('room/W32DEX', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}
{"type":"sat","member":"m2","seat":"P1"}', 1973681701);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 6, 'instructor:command-69', '{"type":"round","round":2}
{"type":"placed","student":"s1","place":{"room":"W32DEX","seat":"P2","role":"player"}}', 3163785211);
INSERT INTO three_armies.log VALUES ('room/W32DEX', 4, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"P2"}', 2814047727);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 8, 'instructor:command-70', '{"type":"unroomed","room":"W32DEX"}', 4196405507);
INSERT INTO three_armies.log VALUES ('room/W32DEX', 6, '', '{"type":"left","member":"m2"}
{"type":"rekeyed","member":"m1","token":""}', 3995563687);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 9, 'instructor:command-71', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 1725676342);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 10, 'instructor:command-72', '{"type":"lesson-dropped","lesson":"first-promise"}', 141918717);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 11, 'instructor:command-73', '{"type":"assigned","assignment":1,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"guided","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-officer","title":{"en":"One officer","zh":"一个参谋"},"minutes":4,"idea":{"en":"An officer proposes a time in two phases, and each phase needs only a majority of the generals.","zh":"提议进攻时间要分两个阶段，每个阶段只要多数将军答应就够了。"},"before":[{"en":"Officer 1 wants to attack at 06:00, but the generals decide.","zh":"参谋1想在 06:00 进攻。要将军们批准才行。"},{"en":"First comes “prepare”: the officer sends a number and asks for promises.","zh":"参谋先送出编号，请将军们承诺。这叫 prepare。"},{"en":"Then comes “accept”: with two promises, the officer sends the time.","zh":"拿到两个承诺，参谋再送出时间。这叫 commit。"}],"after":[{"en":"The prepare letter did two jobs. It asked the generals what they had already accepted (nothing, this time), and it got them to promise to reject lower numbers. Only then did the accept letter ask them to accept a time.","zh":"prepare 做了两件事：问清将军以前接受过什么（这次什么也没有）；让将军从此拒绝更小的编号。commit 才让将军接受进攻时间。"},{"en":"In each phase, two of the three generals were enough. It doesn’t matter if the third is slow or their messenger is captured.","zh":"每个阶段，三个将军里有两个就够了。第三个慢一点，或者信被截获，都不要紧。"}],"seats":["P1","A2"],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"P1":{"en":"Phase 1: tap a number to ask the generals to promise it.","zh":"第一阶段：点一个编号，请将军们承诺。"}}},{"do":"accept","by":"P1","reach":["A2","A3"],"say":{"P1":{"en":"Phase 2: tap the two promises. They report no earlier time, so you may tap your own to propose it.","zh":"第二阶段：点选这两个承诺。它们没有带回以前的时间，所以你可以点自己的时间来提议。"}}},{"do":"claim","by":"P1","say":{"P1":{"en":"A time is chosen once a majority accept it under one number. Tap the acceptances that prove it, then “is chosen”.","zh":"多数将军在同一个编号下接受了某个时间，它就选定了。点选能作证的回信，再点“已选定”。"}}},{"do":"announce","by":"P1","say":{"P1":{"en":"Only you have the proof, so the other armies depend on your announcement. Your own army needs your order to attack.","zh":"证据只在你手里，别的军队全靠你的通告。你自己的军队，还等着你下令进攻。"}}},{"do":"ask","topic":"majorities"}]},"decisions":[{"by":"P1","act":"claim"},{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"O1","text":{"en":"Send accept letters only after a majority of the generals have promised that same number.","zh":"多数将军承诺了这个编号之后，才能 commit。"}},{"cites":"G2","text":{"en":"A general writes the number down before promising it. Anything that isn’t written down is forgotten.","zh":"将军先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"chosen","text":{"en":"Consensus is reached the moment a majority of the generals have accepted the same time under the same number, even if nobody knows it yet.","zh":"多数将军接受了同一个编号和进攻时间，那一刻就达成了共识，哪怕还没有人知道。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null}', 1779312018);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 12, 'instructor:command-74', '{"type":"assignment-dropped","assignment":1}', 3489962771);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 13, 'instructor:command-75', '{"type":"locked","on":true}', 667665223);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 14, 'instructor:command-76', '{"type":"planned","steps":[{"kind":"arrive","minutes":5},{"kind":"end","minutes":5}]}', 2196083410);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 15, 'instructor:command-77', '{"type":"stepped","step":1,"at":1767603628700}', 1664479312);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 16, 'instructor:command-78', '{"type":"wall-held","scene":"code"}', 304611595);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 17, '', '{"type":"rekeyed","student":"s1","token":"tthrrjkOs10AYsTFZFnv7c2kTAmpeiT49xxgj54G6Cc"}', 2670455682);
INSERT INTO three_armies.log VALUES ('class/JRDWRA', 18, 's1:command-79', '{"type":"withdrew","student":"s1","asks":true}', 1194800750);
INSERT INTO three_armies.log VALUES ('room/NP8ENJ', 0, '', '{"type":"opened","code":"NP8ENJ","settings":{"armies":2,"acceptRule":"textbook","tent":"shared","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"C4q7pkwiBAUEkcqO-v3D0h0CRQLgHsav1Esm1fE3lnI"}', 3985886985);
INSERT INTO three_armies.log VALUES ('room/NP8ENJ', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 2085518045);
INSERT INTO three_armies.log VALUES ('room/NP8ENJ', 3, 'm1:command-80', '{"type":"paced","speed":2}', 2377575281);
INSERT INTO three_armies.log VALUES ('room/NP8ENJ', 4, 'm1:command-81', '{"type":"left","member":"m2","removed":true}', 3611211208);
INSERT INTO three_armies.log VALUES ('class/GY3KYW', 57, 'instructor:command-82', '{"type":"collecting","on":true}', 2468923311);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3209324225);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 0, '', '{"type":"opened","code":"KWFNVW","link":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 445637948);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 2, '', '{"type":"arrived","student":"s1","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}', 621582407);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 3, 'instructor:command-85', '{"type":"roomed","room":"QGTADK"}
{"type":"placed","student":"s1","place":{"room":"QGTADK","seat":"P1","role":"player"}}', 1419379963);
INSERT INTO three_armies.log VALUES ('room/QGTADK', 0, '', '{"type":"opened","code":"QGTADK","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"KWFNVW"}
{"type":"joined","member":"m1","token":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o"}', 1183838707);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 5, '', '{"type":"enrolled","room":"QGTADK","members":{"m2":"s1"}}', 3594611476);
INSERT INTO three_armies.log VALUES ('room/QGTADK', 2, '', '{"type":"joined","member":"m2","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}
{"type":"sat","member":"m2","seat":"P1"}', 615311696);
INSERT INTO three_armies.log VALUES ('room/QGTADK', 4, 'm1:command-86', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 4037466412);
INSERT INTO three_armies.log VALUES ('room/QGTADK', 7, 'm1:command-87', '{"type":"begun","session":"fGdgpDFCbz7m"}', 1271117250);
INSERT INTO three_armies.log VALUES ('session/fGdgpDFCbz7m', 0, '', '{"format":"three-armies.record/1","id":"fGdgpDFCbz7m","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2031061615);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 6, '', '{"type":"played","room":"QGTADK","session":"fGdgpDFCbz7m","at":1767603631900,"scope":{"meeting":1}}', 3904317726);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 7, 'instructor:command-88', '{"type":"frozen","ask":1,"rooms":["QGTADK"],"truths":{"QGTADK":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":true,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"QGTADK":{"session":"fGdgpDFCbz7m","seq":4}}}', 583542052);
INSERT INTO three_armies.log VALUES ('room/QGTADK', 8, '', '{"type":"frozen","still":false}', 2601015969);
INSERT INTO three_armies.log VALUES ('session/fGdgpDFCbz7m', 5, '', '{"seq":5,"at":100,"type":"paused"}', 1911911138);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 8, 'instructor:command-89', '{"type":"closed","ask":1}', 142622875);
INSERT INTO three_armies.log VALUES ('room/QGTADK', 9, '', '{"type":"thawed"}', 3685746476);
INSERT INTO three_armies.log VALUES ('session/fGdgpDFCbz7m', 6, '', '{"seq":6,"at":100,"type":"resumed"}
{"seq":7,"at":100,"type":"dawn","ends":1100}', 658797136);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 0, '', '{"type":"opened","code":"HYKH8V","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"nTgonC5X_WIeQFq_QcUlwKI0vv-yBlQLwFIouQBpLqo"}', 4101940417);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 2, 'm1:command-90', '{"type":"sat","member":"m1","seat":"P1"}', 4237685704);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 3, '', '{"type":"joined","member":"m2","token":"fpvWcZIDPHDeUjj-dWWHxr_Ap-SuY-33LWsyCFOU0r8"}', 1452026409);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 4, '', '{"type":"joined","member":"m3","token":"EhuHiRmHRFVeFoJ2VfjY6jPG7cpVWvPAIhmzYtA7NaY"}', 3504638869);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 5, '', '{"type":"joined","member":"m4","token":"WBTdpRBYpv_uuTmCyU8G8rCQcGgD21xPLsuWpOB4RtE"}', 2503622558);
INSERT INTO three_armies.log VALUES ('session/fGdgpDFCbz7m', 8, '', '{"seq":8,"at":1100,"type":"ended"}', 2007903113);
INSERT INTO three_armies.log VALUES ('room/QGTADK', 10, '', '{"type":"over"}', 3389205061);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 9, '', '{"type":"shown","ask":1}', 3635588356);
INSERT INTO three_armies.log VALUES ('class/KWFNVW', 10, '', '{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game fGdgpDFCbz7m","done":false}
{"type":"marked","session":"fGdgpDFCbz7m"}', 1163658524);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 6, 'm2:command-91', '{"type":"sat","member":"m2","seat":"A1"}', 1363784250);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 7, 'm3:command-92', '{"type":"sat","member":"m3","seat":"A2","program":true}', 2602467539);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 8, 'm4:command-93', '{"type":"commanded","member":"m4"}', 1453889543);
INSERT INTO three_armies.log VALUES ('room/HYKH8V', 9, 'm1:command-94', '{"type":"begun","session":"7XS0wdYL3AZn"}', 3373808662);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"7XS0wdYL3AZn","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false,"program":true}', 3958060029);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 4, 'm1:command-95', '{"seq":4,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare"}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":7,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 884263684);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 8, '', '{"seq":8,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":9,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 4152847059);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 10, 'm2:command-96', '{"seq":10,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"prepared"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":11,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 3807655915);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 12, 'm3:command-97', '{"seq":12,"at":1200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"state":"prepared"},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","kind":"yes","re":"hpzt2x6tgen5"}}
{"seq":13,"at":1200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1700,"fate":"arrive","until":null}', 276951643);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 14, 'm4:command-98', '{"seq":14,"at":1300,"type":"crashed","seat":"A1","due":31300}', 1654406792);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 15, 'm4:command-100', '{"seq":15,"at":1500,"type":"recovered","seat":"A1"}', 1834977309);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 16, '', '{"seq":16,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 367359010);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 19, 'm1:command-102', '{"seq":19,"at":2200,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"commit"}}
{"seq":20,"at":2200,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"commit"}}
{"seq":21,"at":2200,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2700,"fate":"arrive","until":null}
{"seq":22,"at":2200,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2700,"fate":"arrive","until":null}', 1666956885);
INSERT INTO three_armies.log VALUES ('session/7XS0wdYL3AZn', 23, 'm1:command-103', '{"seq":23,"at":2300,"type":"paused"}', 4088499365);
INSERT INTO three_armies.log VALUES ('room/4SH5QD', 0, '', '{"type":"opened","code":"4SH5QD","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[600,1200],"dawn":30000,"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"lesson":{"id":"one-general"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two of the three generals accepted, so the time is chosen. When officer 2 announces it, order the attack.","zh":"三个将军里有两个接受了，这个时间就选定了。收到参谋2的通告后，下令进攻吧。"}}},{"do":"ask","topic":"promising"}]}}}
{"type":"joined","member":"m1","token":"OpXvczHXkbRf-SK0qFcL991RUrZFN3TcKDndyD6CFDI"}', 84230894);
INSERT INTO three_armies.log VALUES ('room/4SH5QD', 2, 'm1:command-104', '{"type":"sat","member":"m1","seat":"A2"}', 356106271);
INSERT INTO three_armies.log VALUES ('room/4SH5QD', 3, 'm1:command-105', '{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}', 3367491372);
INSERT INTO three_armies.log VALUES ('room/4SH5QD', 8, 'm1:command-106', '{"type":"begun","session":"Pqx2oBjM3jOY"}', 3783784277);
INSERT INTO three_armies.log VALUES ('session/Pqx2oBjM3jOY', 0, '', '{"format":"three-armies.record/1","id":"Pqx2oBjM3jOY","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[600,1200],"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two of the three generals accepted, so the time is chosen. When officer 2 announces it, order the attack.","zh":"三个将军里有两个接受了，这个时间就选定了。收到参谋2的通告后，下令进攻吧。"}}},{"do":"ask","topic":"promising"}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m1","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。"}}}
{"seq":8,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":9,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":10,"at":0,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":11,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":181,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":724,"fate":"arrive","until":null}
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 660557701);
INSERT INTO three_armies.log VALUES ('session/Pqx2oBjM3jOY', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 2339344910);
INSERT INTO three_armies.log VALUES ('session/Pqx2oBjM3jOY', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 1558553217);
INSERT INTO three_armies.log VALUES ('session/Pqx2oBjM3jOY', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3182049312);
INSERT INTO three_armies.log VALUES ('session/Pqx2oBjM3jOY', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2171287509);
INSERT INTO three_armies.log VALUES ('session/Pqx2oBjM3jOY', 20, 'm1:command-107', '{"seq":20,"at":3200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":3200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":4038,"fate":"arrive","until":null}', 3144161183);
INSERT INTO three_armies.log VALUES ('session/Pqx2oBjM3jOY', 22, 'm1:command-108', '{"seq":22,"at":3300,"type":"paused"}', 3294809695);
INSERT INTO three_armies.log VALUES ('room/FHVTK3', 0, '', '{"type":"opened","code":"FHVTK3","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"night":300000,"mission":1,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"hAua1bMU6uh8ze9X82cUlYFLMvVmY4oDmJKr5ske2XI"}', 2879477892);
INSERT INTO three_armies.log VALUES ('room/FHVTK3', 2, 'm1:command-109', '{"type":"sat","member":"m1","seat":"P1"}', 4267367855);
INSERT INTO three_armies.log VALUES ('room/FHVTK3', 3, 'm1:command-110', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 4106535578);
INSERT INTO three_armies.log VALUES ('room/FHVTK3', 6, 'm1:command-111', '{"type":"begun","session":"_9aM2jqqmTzZ"}', 1375051325);
INSERT INTO three_armies.log VALUES ('session/_9aM2jqqmTzZ', 0, '', '{"format":"three-armies.record/1","id":"_9aM2jqqmTzZ","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"mission":1,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":1000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2313866789);
INSERT INTO three_armies.log VALUES ('session/_9aM2jqqmTzZ', 5, 'm1:command-112', '{"seq":5,"at":200,"type":"dawn","ends":700}', 53385028);
INSERT INTO three_armies.log VALUES ('session/_9aM2jqqmTzZ', 6, '', '{"seq":6,"at":700,"type":"ended"}', 4121287886);
INSERT INTO three_armies.log VALUES ('room/FHVTK3', 7, '', '{"type":"over"}', 3915793869);
INSERT INTO three_armies.log VALUES ('room/FHVTK3', 8, 'm1:command-113', '{"type":"lingered"}', 1637139788);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 36, 'instructor:command-186', '{"type":"placed","student":"s1","place":{"room":"5T8K9Z","seat":"P1","role":"player"}}', 3119117253);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 0, '', '{"type":"opened","code":"42VDVW","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]}
{"type":"tickets-graded","from":1}', 2391404855);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 3, '', '{"type":"passphrase-set","passphrase":"OHdMgSMkUm3nnbL3wWJdbA.ZgCPyRUFPsGILeiTcR52fifuL3S2KBiWzmwkA1iBeR8"}', 28355007);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 4, '', '{"type":"visited"}', 1596236245);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 5, '', '{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}', 2681084420);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 6, '', '{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 222841236);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 7, '', '{"type":"visited"}', 607789878);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 8, 'instructor:command-114', '{"type":"stepped","step":1,"at":1767603641900}', 2931612636);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 9, 'instructor:command-115', '{"type":"slide-shown","slide":2}', 1312549440);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 10, 'instructor:command-116', '{"type":"stepped","step":2,"at":1767603642100}', 3485747025);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 11, 's1:command-117', '{"type":"warmed-up","student":"s1","moves":["s10","d11","d12","s20","d21","d22"]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up","done":true}', 3867449966);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 13, 'instructor:command-118', '{"type":"solution-shown","student":"s1"}', 3830108056);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 14, 'instructor:command-119', '{"type":"roomed","room":"PPXGM7"}
{"type":"placed","student":"s1","place":{"room":"PPXGM7","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"PPXGM7","seat":"P2","role":"player"}}', 2284337277);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 0, '', '{"type":"opened","code":"PPXGM7","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"42VDVW"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 574596476);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 17, '', '{"type":"enrolled","room":"PPXGM7","members":{"m2":"s1","m3":"s2"}}', 1955198255);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 1660621409);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 18, 'instructor:command-120', '{"type":"placed","student":"s1","place":null}', 2622482955);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 6, '', '{"type":"left","member":"m2"}', 3072380865);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 19, 'instructor:command-121', '{"type":"placed","student":"s2","place":{"room":"PPXGM7","seat":"A1","role":"player"}}', 207428676);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 7, '', '{"type":"stood","member":"m3"}
{"type":"sat","member":"m3","seat":"A1"}', 4058613102);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 20, 'instructor:command-122', '{"type":"placed","student":"s1","place":{"room":"PPXGM7","seat":"P1","role":"player"}}', 2746561448);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 21, '', '{"type":"enrolled","room":"PPXGM7","members":{"m4":"s1"}}', 541106875);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 9, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 1443719873);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 22, 'instructor:command-123', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up","done":false}
{"type":"stepped","step":3,"at":1767603642900}', 19189703);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 11, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"BB2OpuTINiUJ"}', 333860416);
INSERT INTO three_armies.log VALUES ('session/BB2OpuTINiUJ', 0, '', '{"format":"three-armies.record/1","id":"BB2OpuTINiUJ","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1051151100);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 24, '', '{"type":"played","room":"PPXGM7","session":"BB2OpuTINiUJ","at":1767603642900,"scope":{"meeting":1}}', 2457474440);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 14, 'm4:command-124', '{"type":"aided","member":"m4","aid":{"type":"stopped","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"}},"seq":4}', 738020560);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 15, 'm4:command-125', '{"type":"aided","member":"m4","aid":{"type":"helped","re":null},"seq":4}', 3953888617);
INSERT INTO three_armies.log VALUES ('session/BB2OpuTINiUJ', 5, 'm4:command-126', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}', 2562256804);
INSERT INTO three_armies.log VALUES ('session/BB2OpuTINiUJ', 7, '', '{"seq":7,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 37329480);
INSERT INTO three_armies.log VALUES ('session/BB2OpuTINiUJ', 8, 'm3:command-127', '{"seq":8,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 1832177369);
INSERT INTO three_armies.log VALUES ('session/BB2OpuTINiUJ', 10, '', '{"seq":10,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 235906495);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 16, '', '{"type":"over"}', 1380519618);
INSERT INTO three_armies.log VALUES ('session/BB2OpuTINiUJ', 11, '', '{"seq":11,"at":1700,"type":"ended"}', 566072391);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 58, 'instructor:command-148', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0,"incomplete":true},"s2":{"participation":75,"understanding":0,"incomplete":true}},"steps":[{"kind":"arrive","minutes":1},{"kind":"warm-up","minutes":2},{"kind":"missions","minutes":10},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":1}]}
{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 1231035444);
INSERT INTO three_armies.log VALUES ('room/PPXGM7', 17, '', '{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"rekeyed","member":"m1","token":""}', 486963379);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 37, '', '{"type":"enrolled","room":"5T8K9Z","members":{"m5":"s1"}}', 1299347196);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 39, '', '{"type":"enrolled","room":"5T8K9Z","members":{"m6":"s2"}}', 1427743499);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 25, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"BB2OpuTINiUJ","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"BB2OpuTINiUJ","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game BB2OpuTINiUJ","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game BB2OpuTINiUJ","done":true}
{"type":"marked","session":"BB2OpuTINiUJ"}', 3090688461);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 30, 'instructor:command-128', '{"type":"stepped","step":4,"at":1767603644600}
{"type":"discussion-opened","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"BB2OpuTINiUJ","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false}}', 2855918933);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 32, 's1:command-129', '{"type":"discussion-voted","student":"s1","option":"count-1"}', 2066323837);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 33, 's2:command-130', '{"type":"discussion-voted","student":"s2","option":"count-0"}', 1445731747);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 34, 'instructor:command-131', '{"type":"discussion-advanced","stage":"talk"}', 545615483);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 35, 'instructor:command-132', '{"type":"discussion-advanced","stage":"second-vote"}', 2949157036);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 36, 's2:command-133', '{"type":"discussion-voted","student":"s2","option":"count-1"}', 469142211);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 37, 'instructor:command-134', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"vote 1","done":false}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"vote 1","done":true}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}}]}', 1118477188);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 41, 'instructor:command-135', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"BB2OpuTINiUJ","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false}}', 3523757469);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 42, 'instructor:command-136', '{"type":"stepped","step":5,"at":1767603647100}', 3216358024);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 43, 's1:command-137', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"944776e297a7689b7878"}', 3431495559);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 44, 's1:command-138', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":5}', 4270710026);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 47, 's1:command-139', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"6e36fdf4e9f8e312bc1c"}', 198746412);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 48, 's1:command-140', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"6e36fdf4e9f8e312bc1c","option":"notebook-7-7-09:00"},"ticket":true}]}', 510956624);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 49, 's1:command-141', '{"type":"posed","quiz":"ticket-1-s1","concept":"choosing","seed":"3155b901705a4227e5fa"}', 2837714935);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 50, 's1:command-142', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"own-value","source":{"kind":"question","topic":"choosing","seed":"3155b901705a4227e5fa","option":"any-time"},"ticket":true}]}', 1683138957);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 51, 's2:command-143', '{"type":"posed","quiz":"ticket-1-s2","concept":"promising","seed":"95ec31cd7db35012cfed"}', 2481253971);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 52, 's2:command-144', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"95ec31cd7db35012cfed","option":"reject-2-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 1047673448);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 54, 's2:command-145', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"1c9fd29eab0726ed232e"}', 3331707186);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 55, 's2:command-146', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"},"ticket":true}]}', 3601794441);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 56, 'instructor:command-147', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"ticket","done":false}
{"type":"stepped","step":6,"at":1767603648700}', 2949255132);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 1564310495);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 61, 'instructor:command-149', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}]}', 4104739627);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 63, 'instructor:command-150', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 3489180526);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 64, 'instructor:command-151', '{"type":"roomed","room":"JDFHB5"}
{"type":"placed","student":"s1","place":{"room":"JDFHB5","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"JDFHB5","seat":"A1","role":"player"}}', 3827534032);
INSERT INTO three_armies.log VALUES ('room/JDFHB5', 0, '', '{"type":"opened","code":"JDFHB5","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"42VDVW"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 3538903840);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 67, '', '{"type":"enrolled","room":"JDFHB5","members":{"m2":"s1","m3":"s2"}}', 3757225547);
INSERT INTO three_armies.log VALUES ('room/JDFHB5', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}', 397163926);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 68, 'instructor:command-152', '{"type":"placed","student":"s1","place":null}', 2509662350);
INSERT INTO three_armies.log VALUES ('room/JDFHB5', 6, '', '{"type":"left","member":"m2"}', 1209884094);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 69, 'instructor:command-153', '{"type":"placed","student":"s2","place":{"room":"JDFHB5","seat":"A1","role":"player"}}', 4053278750);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 70, 'instructor:command-154', '{"type":"placed","student":"s1","place":{"room":"JDFHB5","seat":"P1","role":"player"}}', 3118746025);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 71, '', '{"type":"enrolled","room":"JDFHB5","members":{"m4":"s1"}}', 2393047363);
INSERT INTO three_armies.log VALUES ('room/JDFHB5', 7, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 1169901071);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 72, 'instructor:command-155', '{"type":"stepped","step":1,"at":1767603649800}', 2516084393);
INSERT INTO three_armies.log VALUES ('room/JDFHB5', 9, 'm1:round-2-fill m1:round-2-start', '{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"Ki8CogqyHl-3"}', 2049725055);
INSERT INTO three_armies.log VALUES ('session/Ki8CogqyHl-3', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"Ki8CogqyHl-3","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 376255414);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 73, '', '{"type":"played","room":"JDFHB5","session":"Ki8CogqyHl-3","at":1767603649800,"scope":{"meeting":2}}', 3052268044);
INSERT INTO three_armies.log VALUES ('session/Ki8CogqyHl-3', 4, 'm4:command-156', '{"seq":4,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 3921618922);
INSERT INTO three_armies.log VALUES ('session/Ki8CogqyHl-3', 6, '', '{"seq":6,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2947072955);
INSERT INTO three_armies.log VALUES ('session/Ki8CogqyHl-3', 7, 'm3:command-157', '{"seq":7,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"working"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":8,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 128046763);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 74, 'instructor:command-158', '{"type":"stepped","step":2,"at":1767603650800}', 1680188960);
INSERT INTO three_armies.log VALUES ('session/Ki8CogqyHl-3', 9, '', '{"seq":9,"at":1000,"type":"dawn","ends":2000}', 3594676359);
INSERT INTO three_armies.log VALUES ('session/Ki8CogqyHl-3', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2557938876);
INSERT INTO three_armies.log VALUES ('session/Ki8CogqyHl-3', 11, '', '{"seq":11,"at":2000,"type":"ended"}', 2728337036);
INSERT INTO three_armies.log VALUES ('room/JDFHB5', 11, '', '{"type":"over"}', 2851702782);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 75, '', '{"type":"observed","scope":{"meeting":2},"who":"s2","evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"Ki8CogqyHl-3","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"held":{"armies":2,"notebook":{"state":"working"},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}]}
{"type":"participated","scope":{"meeting":2},"who":["s1"],"activity":"game Ki8CogqyHl-3","done":true}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"game Ki8CogqyHl-3","done":true}
{"type":"marked","session":"Ki8CogqyHl-3"}', 248345460);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 79, 'instructor:command-159', '{"type":"graded-by","mark":"participation"}', 1433645010);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 80, 'instructor:command-160', '{"type":"assigned","assignment":1,"task":{"kind":"questions","concepts":["choosing"],"count":2},"uniform":true,"title":null,"until":null}', 1598001574);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 81, 'instructor:command-161', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":null,"until":null}', 786185728);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 82, 'instructor:command-162', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 3477245779);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 83, 'instructor:command-163', '{"type":"assigned","assignment":3,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null}', 1069560754);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 84, 'instructor:command-164', '{"type":"assigned","assignment":4,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general’s “ok” is a promise to reject every lower number.","zh":"将军回了 ok，就是承诺：从此拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own notebook and the letters that reach you.","zh":"你只看得到自己的记录本，和送到你手里的信。"},{"en":"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.","zh":"prepare 信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two of the three generals accepted, so the time is chosen. When officer 2 announces it, order the attack.","zh":"三个将军里有两个接受了，这个时间就选定了。收到参谋2的通告后，下令进攻吧。"}}},{"do":"ask","topic":"promising"}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"An “ok” is a promise. It rules out lower numbers, but not higher ones.","zh":"ok 是承诺：它拒绝更小的编号，不拒绝更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null}', 2209723228);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 85, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767603653000}', 1979115521);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 86, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767603653100}', 3324238701);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 87, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"1bd87b5531b4ef543aa8"}', 3602001845);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 88, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"1bd87b5531b4ef543aa8","option":"time-04:00"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 1261285506);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 91, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"6e871e359140a5cc79d0"}', 2501075854);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 92, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 3658710405);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 95, '', '{"type":"attempted","assignment":3,"person":"p1","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs","room":"EWCC7Q","role":"A1","at":1767603653600}', 4219291493);
INSERT INTO three_armies.log VALUES ('room/EWCC7Q', 0, '', '{"type":"opened","code":"EWCC7Q","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"42VDVW","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 3666378092);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 96, '', '{"type":"enrolled","room":"EWCC7Q","members":{"m2":"p1"}}', 678227139);
INSERT INTO three_armies.log VALUES ('room/EWCC7Q', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"QLneFxevfU9J"}', 1504878398);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 0, '', '{"format":"three-armies.record/1","id":"QLneFxevfU9J","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 3072666874);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 97, '', '{"type":"played","room":"EWCC7Q","session":"QLneFxevfU9J","at":1767603653600,"lesson":"first-scene","scope":{"assignment":3}}', 2614587869);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 901963439);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2077930978);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2626972072);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 15, 'm2:command-165', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 11412579);
INSERT INTO three_armies.log VALUES ('session/WbXmPqas1_M2', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3893686804);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 20, 'm2:command-166', '{"seq":20,"at":2300,"type":"chose","seat":"A1","step":1,"option":"yes"}
{"seq":21,"at":2300,"type":"stepped","step":2,"say":{}}
{"seq":22,"at":2300,"type":"crashed","seat":"A2"}
{"seq":23,"at":2300,"type":"stepped","step":3,"say":{}}
{"seq":24,"at":2300,"type":"recovered","seat":"A2"}
{"seq":25,"at":2300,"type":"stepped","step":4,"say":{}}
{"seq":26,"at":2300,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":27,"at":2300,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":28,"at":2300,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2800,"fate":"arrive","until":null}
{"seq":29,"at":2300,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 1294432056);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 30, '', '{"seq":30,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}
{"seq":31,"at":2400,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":32,"at":2400,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":2500,"fate":"arrive","until":null}', 3907233947);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 33, '', '{"seq":33,"at":2500,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 1615143463);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 34, '', '{"seq":34,"at":2800,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 796885126);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 35, 'm2:command-167', '{"seq":35,"at":3400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":36,"at":3400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3900,"fate":"arrive","until":null}', 2831891924);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 37, '', '{"seq":37,"at":3900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}
{"seq":38,"at":3900,"type":"stepped","step":5,"say":{}}
{"seq":39,"at":3900,"type":"cued","seat":"A1","cue":{"step":5,"task":"ask","topic":"is-chosen"}}', 1178652611);
INSERT INTO three_armies.log VALUES ('session/QLneFxevfU9J', 40, 'm2:command-168', '{"seq":40,"at":4500,"type":"chose","seat":"A1","step":5,"option":"cannot-tell"}
{"seq":41,"at":4500,"type":"ended"}', 3154345440);
INSERT INTO three_armies.log VALUES ('room/EWCC7Q', 8, '', '{"type":"over"}', 452291473);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 98, '', '{"type":"scored","room":"EWCC7Q","result":{"lasted":4500,"outcome":"consensus","goals":[true,true,false],"broken":[],"answers":["right","wrong"],"acted":true,"ended":1767603658100}}', 3218264688);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 99, '', '{"type":"observed","scope":{"assignment":3},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"QLneFxevfU9J","seq":15,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"QLneFxevfU9J 1","option":null}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"QLneFxevfU9J 1","option":"yes"}},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"QLneFxevfU9J","seq":35,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"held":{"armies":2,"notebook":{"promised":1,"accepted":null},"letters":[]},"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"QLneFxevfU9J 5","option":null}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"QLneFxevfU9J 5","option":"cannot-tell"}}]}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"QLneFxevfU9J"}', 1423408413);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 103, '', '{"type":"attempted","assignment":3,"person":"p2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI","room":"972TN7","role":"A1","at":1767603659700}', 271050652);
INSERT INTO three_armies.log VALUES ('room/972TN7', 0, '', '{"type":"opened","code":"972TN7","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"42VDVW","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1681200240);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 104, '', '{"type":"enrolled","room":"972TN7","members":{"m2":"p2"}}', 851059496);
INSERT INTO three_armies.log VALUES ('room/972TN7', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"mdotUWaB42gJ"}', 3205248932);
INSERT INTO three_armies.log VALUES ('session/WbXmPqas1_M2', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 3570793953);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 0, '', '{"type":"opened","code":"ZFBX7W","link":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc","passphrase":"qfmh0WLSlOtuTMUkzXHoUQ.j-Y7epAujTO7xh9Z6x8w1FvGJlyggpgDVCDrEZBB8sM","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"tickets-graded","from":1}', 3125778097);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 11, '', '{"type":"joined","member":"m5","token":"fVEtQJ--dFQKd8FmCxyd5jIJhrzzvp8O7pMm2Ia9JqY"}
{"type":"sat","member":"m5","seat":"P1"}', 727380614);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 38, 'instructor:command-187', '{"type":"placed","student":"s2","place":{"room":"5T8K9Z","seat":"A1","role":"player"}}', 3159958418);
INSERT INTO three_armies.log VALUES ('session/mdotUWaB42gJ', 0, '', '{"format":"three-armies.record/1","id":"mdotUWaB42gJ","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 3965341384);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 105, '', '{"type":"played","room":"972TN7","session":"mdotUWaB42gJ","at":1767603659700,"lesson":"first-scene","scope":{"assignment":3}}', 2485425158);
INSERT INTO three_armies.log VALUES ('session/mdotUWaB42gJ', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 3122238631);
INSERT INTO three_armies.log VALUES ('session/mdotUWaB42gJ', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1615270958);
INSERT INTO three_armies.log VALUES ('session/mdotUWaB42gJ', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2265565284);
INSERT INTO three_armies.log VALUES ('session/mdotUWaB42gJ', 15, 'm2:command-169', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 294874637);
INSERT INTO three_armies.log VALUES ('session/mdotUWaB42gJ', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 1950691891);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 106, '', '{"type":"attempted","assignment":4,"person":"p1","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms","room":"SMHWNQ","role":"A2","at":1767603662100}', 1326330487);
INSERT INTO three_armies.log VALUES ('room/SMHWNQ', 0, '', '{"type":"opened","code":"SMHWNQ","settings":{"armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two of the three generals accepted, so the time is chosen. When officer 2 announces it, order the attack.","zh":"三个将军里有两个接受了，这个时间就选定了。收到参谋2的通告后，下令进攻吧。"}}},{"do":"ask","topic":"promising"}]},"lesson":{"id":"one-general"}},"class":"42VDVW","attempt":4}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 996186120);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 107, '', '{"type":"enrolled","room":"SMHWNQ","members":{"m2":"p1"}}', 3472434331);
INSERT INTO three_armies.log VALUES ('room/SMHWNQ', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"WbXmPqas1_M2"}', 673279508);
INSERT INTO three_armies.log VALUES ('session/WbXmPqas1_M2', 0, '', '{"format":"three-armies.record/1","id":"WbXmPqas1_M2","armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two of the three generals accepted, so the time is chosen. When officer 2 announces it, order the attack.","zh":"三个将军里有两个接受了，这个时间就选定了。收到参谋2的通告后，下令进攻吧。"}}},{"do":"ask","topic":"promising"}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。"}}}
{"seq":8,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":9,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":10,"at":0,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":11,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":181,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":724,"fate":"arrive","until":null}
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 3579160634);
INSERT INTO three_armies.log VALUES ('class/42VDVW', 108, '', '{"type":"played","room":"SMHWNQ","session":"WbXmPqas1_M2","at":1767603662100,"lesson":"one-general","scope":{"assignment":4}}', 2141529561);
INSERT INTO three_armies.log VALUES ('session/WbXmPqas1_M2', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 813926841);
INSERT INTO three_armies.log VALUES ('session/WbXmPqas1_M2', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 2997655516);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 2, 'instructor:command-170', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 3687782761);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 3, 'instructor:command-171', '{"type":"planned","steps":[{"kind":"arrive","minutes":4,"id":"0"},{"kind":"play","minutes":10,"lesson":null,"id":"2"},{"kind":"discuss","minutes":7,"id":"4"},{"kind":"play","minutes":9,"lesson":"all-at-once","id":"5"},{"kind":"discuss","minutes":8,"id":"7"},{"kind":"end","minutes":4,"id":"8"}],"step":0}
{"type":"planned","steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"brief","minutes":3,"id":"brief","slideNotes":{"problem":"Begin with the two generals."}},{"kind":"slides","minutes":5,"id":"own","title":"Quorums","notes":"Go slowly.","slides":["# Quorums","- 多数派"]},{"kind":"vote","minutes":2,"id":"vote","question":{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"}},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket","questions":[{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"},{"text":"突袭之后还剩下什么？","options":["记录本","什么都没有"],"answer":1}]},{"kind":"end","minutes":null,"id":"end"}],"step":0,"slide":0}', 2451020371);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 5, '', '{"type":"visited"}', 3826929614);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 6, '', '{"type":"visited"}', 2667892013);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 7, '', '{"type":"visited"}', 14569139);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 8, '', '{"type":"arrived","student":"s1","token":"fVEtQJ--dFQKd8FmCxyd5jIJhrzzvp8O7pMm2Ia9JqY"}
{"type":"went-home","students":["s1"]}', 3468397075);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 10, '', '{"type":"arrived","student":"s2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}', 1873197278);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 11, '', '{"type":"arrived","student":"s3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}', 1717364106);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 12, '', '{"type":"arrived","student":"s1","token":"fVEtQJ--dFQKd8FmCxyd5jIJhrzzvp8O7pMm2Ia9JqY"}', 43082502);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 13, 'instructor:command-172', '{"type":"stepped","step":1,"slide":0,"campaign":true,"at":1767603667600}', 3510338378);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 14, 'instructor:command-173', '{"type":"slide-shown","slide":2,"beat":1}', 1996270646);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 15, 'instructor:command-174', '{"type":"stepped","step":2,"slide":0,"campaign":true,"at":1767603667800}', 1385200872);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 16, 'instructor:command-175', '{"type":"slide-shown","slide":1}', 571420096);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 17, 'instructor:command-176', '{"type":"stepped","step":3,"slide":0,"campaign":true,"at":1767603668000}
{"type":"discussion-opened","question":{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},"origin":null}', 91003494);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 19, 's1:command-177', '{"type":"discussion-voted","student":"s1","option":"b"}', 62081298);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 20, 's2:command-178', '{"type":"discussion-voted","student":"s2","option":"a"}', 526537664);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 21, 'instructor:command-179', '{"type":"discussion-advanced","stage":"talk"}', 2061768526);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 22, 'instructor:command-180', '{"type":"discussion-advanced","stage":"first-vote"}', 158002109);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 23, 'instructor:command-181', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"participated","scope":{"meeting":1},"who":["s2","s3","s1"],"activity":"vote 1","done":false}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"vote 1","done":true}
{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"vote","discussion":1,"option":"b"}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"vote","discussion":1,"option":"a"}}]}', 2988573157);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 28, 'instructor:command-182', '{"type":"roomed","room":"5T8K9Z"}
{"type":"placed","student":"s2","place":{"room":"5T8K9Z","seat":"P1","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"5T8K9Z","seat":"P2","role":"player"}}
{"type":"placed","student":"s1","place":{"room":"5T8K9Z","seat":"A1","role":"player"}}', 3875728760);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 0, '', '{"type":"opened","code":"5T8K9Z","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"ZFBX7W"}
{"type":"joined","member":"m1","token":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc"}', 1543396595);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 32, '', '{"type":"enrolled","room":"5T8K9Z","members":{"m2":"s2","m3":"s3","m4":"s1"}}', 2420529343);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 2, '', '{"type":"joined","member":"m2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"joined","member":"m3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"joined","member":"m4","token":"fVEtQJ--dFQKd8FmCxyd5jIJhrzzvp8O7pMm2Ia9JqY"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"A1"}', 1543028250);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 33, 'instructor:command-183', '{"type":"placed","student":"s1","place":null}', 610920587);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 8, '', '{"type":"left","member":"m4"}', 3010842586);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 34, 'instructor:command-184', '{"type":"placed","student":"s2","place":null}', 2650588499);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 9, '', '{"type":"left","member":"m2"}', 1176680130);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 35, 'instructor:command-185', '{"type":"placed","student":"s3","place":null}', 59467724);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 10, '', '{"type":"left","member":"m3"}', 2672942589);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 13, '', '{"type":"joined","member":"m6","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"sat","member":"m6","seat":"A1"}', 3379656538);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 40, 'instructor:command-188', '{"type":"placed","student":"s3","place":{"room":"5T8K9Z","seat":"A2","role":"player"}}', 1609566322);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 41, '', '{"type":"enrolled","room":"5T8K9Z","members":{"m7":"s3"}}', 2967756524);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 15, '', '{"type":"joined","member":"m7","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"sat","member":"m7","seat":"A2"}', 749817166);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 42, 'instructor:command-189', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"stepped","step":4,"slide":0,"campaign":true,"at":1767603669400}', 704216612);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 17, '', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 4258584452);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 18, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"begun","session":"hQcxuZSUwdf0"}', 480663316);
INSERT INTO three_armies.log VALUES ('session/hQcxuZSUwdf0', 0, '', '{"format":"three-armies.record/1","id":"hQcxuZSUwdf0","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m5","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m6","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m7","bot":false}', 4199809057);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 44, '', '{"type":"played","room":"5T8K9Z","session":"hQcxuZSUwdf0","at":1767603669400,"scope":{"meeting":1}}', 1251099208);
INSERT INTO three_armies.log VALUES ('session/hQcxuZSUwdf0', 5, 'm5:command-190', '{"seq":5,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 3367493902);
INSERT INTO three_armies.log VALUES ('session/hQcxuZSUwdf0', 7, '', '{"seq":7,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 382036100);
INSERT INTO three_armies.log VALUES ('session/hQcxuZSUwdf0', 8, 'm6:command-191', '{"seq":8,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 2299457295);
INSERT INTO three_armies.log VALUES ('session/hQcxuZSUwdf0', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 236702286);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 45, 'instructor:command-192', '{"type":"stepped","step":5,"slide":0,"campaign":true,"at":1767603670900}', 2578978672);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 20, '', '{"type":"over"}', 650703243);
INSERT INTO three_armies.log VALUES ('session/hQcxuZSUwdf0', 11, '', '{"seq":11,"at":1500,"type":"ended"}', 2553268143);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 46, '', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"hQcxuZSUwdf0","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game hQcxuZSUwdf0","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game hQcxuZSUwdf0","done":true}
{"type":"marked","session":"hQcxuZSUwdf0"}', 1489528557);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 50, 'instructor:command-194', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"hQcxuZSUwdf0","seq":7,"at":800,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"film":{"before":["opening","pause"],"after":[1,"charge"]}}', 3963809660);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 51, 'instructor:command-195', '{"type":"shot-shown","shot":null}', 4084610138);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 52, 'instructor:command-196', '{"type":"stepped","step":7,"slide":0,"campaign":true,"at":1767603672900}', 3823842133);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 53, 's1:command-197', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"447a26c06a0fd5c46f4b"}', 2260021249);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 54, 's1:command-198', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"447a26c06a0fd5c46f4b","option":"reject-3-nothing"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}
{"type":"ticket-begun","size":9,"questions":[{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},{"concept":null,"text":"突袭之后还剩下什么？","options":[{"id":"a","text":"记录本"},{"id":"b","text":"什么都没有"}],"key":"b","explanation":{"text":"","misconceptions":{}}}]}', 2009591333);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 57, 's1:command-199', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"e5a1b3da9b13e11c6833"}', 10438889);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 58, 's1:command-200', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"e5a1b3da9b13e11c6833","option":"notebook-3-5-05:00"},"ticket":true}]}', 2952426794);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 59, 's1:command-201', '{"type":"posed","quiz":"ticket-1-s1","concept":"choosing","seed":"b0a95ceb1e25ee1002f1"}', 966435932);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 60, 's1:command-202', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"b0a95ceb1e25ee1002f1","option":"no-time"},"ticket":true}]}', 4053232877);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 61, 's1:command-203', '{"type":"posed","quiz":"ticket-1-s1","concept":"majorities","seed":"e8b6fc6436459f4b3b98"}', 4174138937);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 62, 's1:command-204', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"e8b6fc6436459f4b3b98","option":"count-1"},"ticket":true}]}', 1387639982);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 63, 's1:command-205', '{"type":"posed","quiz":"ticket-1-s1","concept":"reporting","seed":"eae365c691bd5075a430"}', 73795403);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 64, 's1:command-206', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"reporting","right":false,"helped":false,"misconception":"report-unaccepted","source":{"kind":"question","topic":"reporting","seed":"eae365c691bd5075a430","option":"report-4-04:00"},"ticket":true}]}', 1846809211);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 65, 's1:command-207', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"400ee587fe29749c17dc"}', 3065593840);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 66, 's1:command-208', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"400ee587fe29749c17dc","option":"reject-6-3-06:00"},"ticket":true}]}', 1911887314);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 67, 's1:command-209', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"93fa455c08ab905f270f"}', 2407405056);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 68, 's1:command-210', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"93fa455c08ab905f270f","option":"notebook-2-3-07:00"},"ticket":true}]}', 2359309086);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 69, 's1:command-211', '{"type":"posed","quiz":"ticket-1-s1","own":0}', 1763013788);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 70, 's1:command-212', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"own","index":0,"option":"b"},"ticket":true}]}', 34665770);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 71, 's1:command-213', '{"type":"posed","quiz":"ticket-1-s1","own":1}', 1120348556);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 72, 's1:command-214', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":1,"option":"b"},"ticket":true}]}', 2804233844);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 73, 's2:command-215', '{"type":"posed","quiz":"ticket-1-s2","concept":"promising","seed":"86bcbcdf6a545c99efb5"}', 3956649477);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 74, 's2:command-216', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"86bcbcdf6a545c99efb5","option":"reject-2-1-07:00"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 2586233481);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 76, 's2:command-217', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"0849c2c38f9bcf636c12"}', 1502718708);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 77, 's2:command-218', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"0849c2c38f9bcf636c12","option":"accepted-4-4-06:00"},"ticket":true}]}', 1607287426);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 78, 's2:command-219', '{"type":"posed","quiz":"ticket-1-s2","concept":"choosing","seed":"80f1865b29ad09ad20f2"}', 1231985344);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 79, 's2:command-220', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"80f1865b29ad09ad20f2","option":"time-04:00"},"ticket":true}]}', 3936333425);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 80, 's2:command-221', '{"type":"posed","quiz":"ticket-1-s2","concept":"majorities","seed":"03d9146d1608d0756fff"}', 236056793);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 81, 's2:command-222', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"03d9146d1608d0756fff","option":"count-1"},"ticket":true}]}', 1974231578);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 82, 's2:command-223', '{"type":"posed","quiz":"ticket-1-s2","concept":"reporting","seed":"a4cbd9dbc9601786f580"}', 1632058006);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 83, 's2:command-224', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"reporting","right":false,"helped":false,"misconception":"report-nothing","source":{"kind":"question","topic":"reporting","seed":"a4cbd9dbc9601786f580","option":"report-nothing"},"ticket":true}]}', 3893472867);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 84, 's3:command-225', '{"type":"posed","quiz":"ticket-1-s3","concept":"promising","seed":"bc8e683b00778aa0eecf"}', 724856028);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 85, 's3:command-226', '{"type":"observed","scope":{"meeting":1},"who":"s3","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"bc8e683b00778aa0eecf","option":"prepare-8"},"ticket":true}]}
{"type":"participated","scope":{"meeting":1},"who":["s3"],"activity":"ticket","done":true}', 1291272843);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 87, 'instructor:command-227', '{"type":"participated","scope":{"meeting":1},"who":["s2","s3","s1"],"activity":"ticket","done":false}
{"type":"stepped","step":8,"slide":0,"campaign":true,"at":1767603677800}', 2841515889);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 89, 'instructor:command-228', '{"type":"meeting-ended","meeting":1,"marks":{"s2":{"participation":100,"understanding":11},"s3":{"participation":50,"understanding":0,"incomplete":true},"s1":{"participation":100,"understanding":26}},"steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket"},{"kind":"end","minutes":null,"id":"end"}]}
{"type":"arrived","student":"s2","token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw"}
{"type":"arrived","student":"s3","token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o"}
{"type":"arrived","student":"s1","token":"fVEtQJ--dFQKd8FmCxyd5jIJhrzzvp8O7pMm2Ia9JqY"}', 207943455);
INSERT INTO three_armies.log VALUES ('room/5T8K9Z', 21, '', '{"type":"left","member":"m5"}
{"type":"left","member":"m6"}
{"type":"left","member":"m7"}
{"type":"rekeyed","member":"m1","token":""}', 2535370759);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 93, 'instructor:command-229', '{"type":"key-corrected","meeting":1,"question":1,"key":"a","understanding":{"s2":11,"s3":0,"s1":11}}', 2046757240);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 94, 'instructor:command-230', '{"type":"key-corrected","meeting":1,"question":0,"key":"c","keep":true,"understanding":{"s2":11,"s3":0,"s1":11}}', 3280967538);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 95, 'instructor:command-231', '{"type":"assigned","assignment":1,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"Puzzles","until":1767643200000}', 3667512612);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 96, 'instructor:command-232', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"For Zoe","until":null,"records":["r1"]}', 2102200895);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 97, 'instructor:command-233', '{"type":"assigned","assignment":3,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":"Practice","until":null}
{"type":"column-counted","column":"homework_3","on":false}', 220194627);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 99, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"j7pJmdhVwopBwIrReZk0e2mx-DYPkMhqif4zWEf3rTk","at":1767603678600}', 642519975);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 100, '', '{"type":"solved","assignment":1,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 2926490686);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 103, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"ah3uZI8fghcUIbBOlageKA5mL11Sce4YoeYcP3HBALs","at":1767603678800}', 980279137);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 104, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 2336088091);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 107, '', '{"type":"worksheet-begun","assignment":1,"person":"p2","token":"1-piR-OAomwIftBQAtMOHCbAZSCFxDSDB4G0vOAjVF8","at":1767603679000}', 982888092);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 108, '', '{"type":"solved","assignment":1,"person":"p2","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}', 1501872533);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 111, '', '{"type":"worksheet-begun","assignment":3,"person":"p3","token":"8HwerKna-ms1x6H9MLDWK4lSB_nbBrennfG_yCNO1wo","at":1767603679200}', 1829158654);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 112, '', '{"type":"solved","assignment":3,"person":"p3","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":3},"who":["p3"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p3"],"activity":"homework end","done":false}', 70859388);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 115, '', '{"type":"visited"}', 3431342782);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 116, '', '{"type":"visited"}', 3080233053);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 117, '', '{"type":"visited"}', 675423171);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 118, '', '{"type":"visited"}', 1683467501);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 119, '', '{"type":"visited"}', 4220333939);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 120, '', '{"type":"visited"}', 2027751643);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 121, '', '{"type":"signed-out","people":["p3"]}', 2508560377);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 122, '', '{"type":"signed-out","people":["p3"]}', 3208193905);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 123, '', '{"type":"arrived","student":"s4","token":"AxRhjf1zHaXNtTBP9J3-4MOTCcV2zkhpop7DhLN4-co"}', 743711819);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 124, '', '{"type":"worksheet-begun","assignment":1,"person":"p4","token":"pRA-fVdWJtQIdzz8hrC8sjTbfLvmGTnz3ARxAhTgLn8","at":1767603680400}', 2874759017);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 125, '', '{"type":"solved","assignment":1,"person":"p4","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":1},"who":["p4"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p4"],"activity":"homework end","done":false}', 607510101);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 128, 's4:command-234', '{"type":"withdrew","student":"s4","asks":true}', 3969888913);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 129, '', '{"type":"deletion-declined","students":["s4","p4"]}', 951779901);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 130, '', '{"type":"visited"}', 1878354971);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 131, '', '{"type":"deleted","who":["p4"]}', 4251231641);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 132, 'instructor:command-235', '{"type":"column-counted","column":"homework_2","on":false}', 2668698982);
INSERT INTO three_armies.log VALUES ('class/ZFBX7W', 133, 'instructor:command-236', '{"type":"links-required","on":true}
{"type":"signed-out","people":null}', 3119115515);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 0, '', '{"type":"opened","code":"SJWVQQ","link":"wF1gRPLT_v1_ig6D_0aaiZspBUGH7xlj86ow0-qO3EY","passphrase":"wLVZykjBP-_MhVqzpjy5sQ.WT99agguJnD0BL7pxW0KDlJC0G8RrXVcvrq5a5faoeg","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"rehearsal-set","status":"on"}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"missions","minutes":null},{"kind":"end","minutes":null}]}
{"type":"tickets-graded","from":1}', 1080791824);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 4, 'instructor:command-237', '{"type":"assigned","assignment":1,"task":{"kind":"puzzles","puzzles":["no-report"]},"uniform":true,"title":null,"until":null}', 1586267486);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 5, '', '{"type":"arrived","student":"s1","token":"KqNR4iYzbvmYdSmq1MHo4dwLtiWmDWc1Y8t-nxl8xPw"}', 1345587484);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 6, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"rQ9aXAVdF4GMlM3UBHRL2pI_U56s0k37Y0yp3zPHIh8","at":1767603682500}', 2778992252);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 7, '', '{"type":"arrived","student":"s2","token":"yeFb77d0jSPsWPIUeMAp56rQopHxU-UJCBQqqqV7-8k"}', 836435723);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 8, '', '{"type":"worksheet-begun","assignment":1,"person":"p2","token":"Lw1-me20tHQvPBPBpe7B0azCtvBndEUQ0PGGnqMpsaQ","at":1767603682800}', 3820389629);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 9, '', '{"type":"arrived","student":"s3","token":"MCW8XEK64adhik8H3ECmNpCS9OqKgnhl78ZovIV0iPE"}', 2320733741);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 10, '', '{"type":"worksheet-begun","assignment":1,"person":"p3","token":"U8WnwNzV19Eg2LIw4OzurLa7U8picxbpIQitsciHESU","at":1767603683100}', 2039254523);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 11, '', '{"type":"arrived","student":"s4","token":"_73rXaPYCEWOEvadbrLinEsQi7RBcfbFgfTeDIHcpo0"}', 3236980713);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 12, '', '{"type":"worksheet-begun","assignment":1,"person":"p4","token":"S2rBWeS1Ys6sv5bIU0HLuOZdxfV0TkOu6Gz0acbAEqU","at":1767603683400}', 4221714377);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 13, 'instructor:command-238', '{"type":"roomed","room":"326RWQ"}
{"type":"placed","student":"s1","place":{"room":"326RWQ","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"326RWQ","seat":"P2","role":"player"}}
{"type":"placed","student":"s3","place":{"room":"326RWQ","seat":"P3","role":"player"}}
{"type":"placed","student":"s4","place":{"room":"326RWQ","seat":"A1","role":"player"}}
{"type":"stepped","step":1,"slide":0,"campaign":true,"at":1767603683500}', 2037849918);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 0, '', '{"type":"opened","code":"326RWQ","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"class":"SJWVQQ"}
{"type":"joined","member":"m1","token":"wF1gRPLT_v1_ig6D_0aaiZspBUGH7xlj86ow0-qO3EY"}', 4129450385);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 19, '', '{"type":"enrolled","room":"326RWQ","members":{"m2":"s1","m3":"s2","m4":"s3","m5":"s4"}}
{"type":"mission-set","room":"326RWQ","number":1,"after":null,"campaign":true}', 43695048);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 2, '', '{"type":"joined","member":"m2","token":"KqNR4iYzbvmYdSmq1MHo4dwLtiWmDWc1Y8t-nxl8xPw"}
{"type":"joined","member":"m3","token":"yeFb77d0jSPsWPIUeMAp56rQopHxU-UJCBQqqqV7-8k"}
{"type":"joined","member":"m4","token":"MCW8XEK64adhik8H3ECmNpCS9OqKgnhl78ZovIV0iPE"}
{"type":"joined","member":"m5","token":"_73rXaPYCEWOEvadbrLinEsQi7RBcfbFgfTeDIHcpo0"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}
{"type":"sat","member":"m4","seat":"P3"}
{"type":"sat","member":"m5","seat":"A1"}', 2734637198);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 10, 'm1:21IQrU9DVSy6-fill m1:21IQrU9DVSy6-start', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":1,"campaign":true}}
{"type":"manned","seat":"A2","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"XZ0UuQJmS-jA"}', 2162101089);
INSERT INTO three_armies.log VALUES ('session/XZ0UuQJmS-jA', 0, '', '{"format":"three-armies.record/1","id":"XZ0UuQJmS-jA","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"guided","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"mission":1,"campaign":{"ends":300000,"backOff":{"starts":[0,15000,30000],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m5","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 758103948);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 21, '', '{"type":"played","room":"326RWQ","session":"XZ0UuQJmS-jA","at":1767603683500,"scope":{"meeting":1}}', 2622681561);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 22, 'instructor:command-239', '{"type":"nights-held","on":true}', 2043173236);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 23, 'instructor:command-240', '{"type":"stepped","step":2,"slide":0,"campaign":true,"at":1767603683700}', 1066079672);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 14, '', '{"type":"over"}', 4265067351);
INSERT INTO three_armies.log VALUES ('session/XZ0UuQJmS-jA', 7, '', '{"seq":7,"at":200,"type":"ended"}', 2636973414);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 15, '', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}', 2094379681);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 24, '', '{"type":"marked","session":"XZ0UuQJmS-jA"}', 3310595253);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 16, '', '{"type":"scored","session":"XZ0UuQJmS-jA","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":200}}', 3401532637);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 25, 'instructor:command-241', '{"type":"deleted","who":["s1","p1"]}', 1464372620);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 17, '', '{"type":"left","member":"m2"}', 1723243469);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 26, 'instructor:command-242', '{"type":"withdrew","student":"s2","asks":false}', 1233451227);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 18, '', '{"type":"left","member":"m3"}', 1022744379);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 27, 's4:command-243', '{"type":"withdrew","student":"s4","asks":false}', 543175843);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 19, '', '{"type":"left","member":"m5"}', 3382881827);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 28, '', '{"type":"relinked","link":"KLJB0iaHAPbb0TIBA6LZ3p8CllDFkodZrxP1yM7q0CU"}', 709145953);
INSERT INTO three_armies.log VALUES ('room/326RWQ', 20, '', '{"type":"rekeyed","member":"m1","token":"KLJB0iaHAPbb0TIBA6LZ3p8CllDFkodZrxP1yM7q0CU"}', 1133253912);
INSERT INTO three_armies.log VALUES ('class/SJWVQQ', 29, 'instructor:command-244', '{"type":"rehearsal-set","status":"ended"}', 244578645);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 0, '', '{"type":"opened","code":"5VBPDM","settings":{"mission":1,"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"campaign":true,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"fr5rl4WqSdI5i_PRAe3v9kW1BCLCTy40HTxffnRqIHU"}', 4192978130);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 2, 'm1:command-245', '{"type":"sat","member":"m1","seat":"P1"}', 1053483022);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 3, '', '{"type":"joined","member":"m2","token":"dozyEzSRulGRxOkIJ6dylBc0MNXgQ3jkLF05LLEeBWA"}', 3259891987);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 4, 'm2:command-246', '{"type":"sat","member":"m2","seat":"A1"}', 2922980988);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 5, '', '{"type":"joined","member":"m3","token":"De3WCjs9GFR0KorSb-jUCF88N3Hgf6t4FVA4fcGXTdE"}', 3908757955);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 6, 'm3:command-247', '{"type":"sat","member":"m3","seat":"A2"}', 2219690589);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 7, '', '{"type":"joined","member":"m4","token":"vi1b5q58QfoWK7smWgp9vE84qLhmFL1XjGAQNp-FEwg"}', 2198190814);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 8, 'm4:command-248', '{"type":"sat","member":"m4","seat":"P2"}', 3186389368);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 9, 'm1:command-249', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":1,"campaign":true}}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"sat","member":"m4","seat":"P2"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"sat","member":"m3","seat":"A2"}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"qRjb4GZuXZ8o"}', 3863324885);
INSERT INTO three_armies.log VALUES ('session/qRjb4GZuXZ8o', 0, '', '{"format":"three-armies.record/1","id":"qRjb4GZuXZ8o","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"guided","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[]},"mission":1,"campaign":{"ends":300000,"backOff":{"starts":[0,15000,null],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m4","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 42677793);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 17, 'm2:command-250', '{"type":"guessed","member":"m2","yes":false,"right":true,"seq":6}', 3859236022);
INSERT INTO three_armies.log VALUES ('session/qRjb4GZuXZ8o', 7, 'm1:command-251', '{"seq":7,"at":400,"type":"ended"}', 2980453416);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 18, '', '{"type":"over"}', 3795793494);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 19, '', '{"type":"scored","session":"qRjb4GZuXZ8o","score":{"stars":{"agreed":false,"together":false,"clean":true},"length":400}}', 2935318207);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 20, 'm2:command-252', '{"type":"reacted","member":"m2","with":"cheer"}', 1296360137);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 21, 'm1:command-253', '{"type":"readied","member":"m1","on":true}', 496015987);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 22, 'm2:command-254', '{"type":"readied","member":"m2","on":true}', 3957941753);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 23, 'm3:command-255', '{"type":"readied","member":"m3","on":true}', 1754174008);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 24, 'm4:command-256', '{"type":"readied","member":"m4","on":true}', 4277909621);
INSERT INTO three_armies.log VALUES ('room/5VBPDM', 25, 'm1:after-qRjb4GZuXZ8o', '{"type":"settled","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"mission":2,"campaign":true}}
{"type":"sat","member":"m1","seat":"A1"}
{"type":"sat","member":"m4","seat":"A2"}
{"type":"sat","member":"m2","seat":"P2"}
{"type":"sat","member":"m3","seat":"P3"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"s2pABWcnZ4Zi"}', 1796592083);
INSERT INTO three_armies.log VALUES ('session/s2pABWcnZ4Zi', 0, '', '{"format":"three-armies.record/1","id":"s2pABWcnZ4Zi","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"08:00","P2":"09:00","P3":"07:00"},"level":"exam","pace":[5000,9000],"valley":{"walk":[1500,3000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":false,"script":[{"match":{"from":"P2","to":"A2","kind":"accept","nth":1},"do":"capture"},{"match":{"from":"P2","to":"A3","kind":"accept","nth":1},"do":"capture"}]},"mission":2,"campaign":{"ends":300000,"backOff":{"starts":[null,0,30000],"turn":45000,"resend":25000}},"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":20000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":"m1","bot":false}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}', 401163171);
INSERT INTO three_armies.log VALUES ('session/s2pABWcnZ4Zi', 7, 'm1:command-257', '{"seq":7,"at":300,"type":"paused"}', 2777615790);
INSERT INTO three_armies.names VALUES ('room/K778B8', 'm1', 'Ms Wu', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/K778B8', 'm2', '李明', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/K778B8', 'm3', 'Bo', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/K778B8', 'm4', 'Cy', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/K778B8', 'm5', 'Mei', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/22H2J5', 'm1', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/YYEX99', 'm1', 'Dee', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/YYEX99', 'm2', 'Eli', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/GY3KYW', 's1', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/GY3KYW', 's2', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/3PS94Q', 'm2', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/3PS94Q', 'm4', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/42VDVW', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Uma","id":null,"email":"u1@example.org","username":"u1"},"line":0}', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/GY3KYW', 'p1', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/8BXPDT', 'm2', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/GY3KYW', 'p2', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/WYST8R', 'm2', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/5EE4R5', 'm2', 'Eve', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/JRDWRA', 'record rs1', '{"id":"rs1","pseudonyms":["s1"]}', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/JRDWRA', 's1', 'Gus', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/NP8ENJ', 'm1', 'Ivy', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/GY3KYW', 'records', '3', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/GY3KYW', 'record rs1', '{"id":"rs1","pseudonyms":["s1","p1"],"entry":{"name":"Ada","id":"1000","email":"s0@example.org","username":null},"line":0}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/GY3KYW', 'record rs2', '{"id":"rs2","pseudonyms":["s2","p2"],"entry":{"name":"王本","id":"1001","email":"s1@example.org","username":null},"line":1}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/GY3KYW', 'record r3', '{"id":"r3","pseudonyms":[],"entry":{"name":"Zoe","id":"1002","email":"s2@example.org","username":null},"line":2}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/KWFNVW', 'record rs1', '{"id":"rs1","pseudonyms":["s1"]}', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/KWFNVW', 's1', 'Max', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/QGTADK', 'm2', 'Max', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/HYKH8V', 'm1', 'Nia', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/HYKH8V', 'm2', 'Oz', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/HYKH8V', 'm3', 'Nia (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/HYKH8V', 'm4', 'Ray', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/4SH5QD', 'm1', 'Sam', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/FHVTK3', 'm1', 'Tao', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/42VDVW', 'records', '2', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/42VDVW', 's1', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/42VDVW', 'record rs2', '{"id":"rs2","pseudonyms":["s2"],"into":"r2"}', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/42VDVW', 's2', 'Uma (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/JDFHB5', 'm3', 'Uma (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/JDFHB5', 'm4', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('snapshot/42VDVW', 'head', '{"version":"4 code link passphrase settings locked rehearsal listedOnly linksOnly meeting term students absent left deleted arrived rooms members round played expired missions lessons assignments attempts attemptRooms unscored worksheets quizzes warmUp people portfolio shelves marking keepDays discussions plan","length":85,"sizes":[15245,1134,2168]}', DEFAULT);
INSERT INTO three_armies.names VALUES ('snapshot/42VDVW', '85/0/0', '{"$":"parent","of":{"length":85,"size":17242,"last":"{\"type\":\"assigned\",\"assignment\":4,\"lesson\":{\"format\":\"three-armies.lesson/2\",\"armies\":3,\"level\":\"coached\",\"valley\":{\"walk\":[700,1000],\"capture\":0,\"delay\":0,\"hiding\":[10000,30000],\"copy\":0,\"ownCampAtOnce\":true,\"script\":[]},\"pace\":[600,1200],\"dawn\":30000,\"night\":null,\"acceptRule\":\"textbook\",\"tent\":\"separate\",\"wishes\":[\"06:00\",\"07:00\",\"08:00\"],\"id\":\"one-general\",\"title\":{\"en\":\"One general\",\"zh\":\"一个将军\"},\"minutes\":3,\"idea\":{\"en\":\"A general’s “ok” is a promise to reject every lower number.\",\"zh\":\"将军回了 ok，就是承诺：从此拒绝更小的编号。\"},\"before\":[{\"en\":\"Now play by the rules yourself. You are general 2.\",\"zh\":\"现在轮到你亲手执行规则。你是将军2。\"},{\"en\":\"You see only your own notebook and the letters that reach you.\",\"zh\":\"你只看得到自己的记录本，和送到你手里的信。\"},{\"en\":\"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.\",\"zh\":\"prepare 信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。\"}],\"after\":[{\"en\":\"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.\",\"zh\":\"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。\"},{\"en\":\"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.\",\"zh\":\"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。\"}],\"seats\":[\"A2\"],\"scene\":{\"officers\":[\"P1\",\"P2\"],\"steps\":[{\"do\":\"prepare\",\"by\":\"P1\",\"reach\":[\"A1\",\"A2\"],\"say\":{\"A2\":{\"en\":\"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.\",\"zh\":\"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。\"}}},{\"do\":\"prepare\",\"by\":\"P2\",\"reach\":[\"A2\",\"A3\"],\"say\":{\"A2\":{\"en\":\"Another officer is writing. You may always promise a higher number.\",\"zh\":\"另一个参谋也来信了。更大的编号总是可以承诺的。\"}}},{\"do\":\"accept\",\"by\":\"P1\",\"reach\":[\"A1\",\"A2\"],\"say\":{\"A2\":{\"en\":\"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.\",\"zh\":\"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。\"}}},{\"do\":\"accept\",\"by\":\"P2\",\"reach\":[\"A2\",\"A3\"]},{\"do\":\"announce\",\"by\":\"P2\",\"say\":{\"A2\":{\"en\":\"Two of the three generals accepted, so the time is chosen. When officer 2 announces it, order the attack.\",\"zh\":\"三个将军里有两个接受了，这个时间就选定了。收到参谋2的通告后，下令进攻吧。\"}}},{\"do\":\"ask\",\"topic\":\"promising\"}]},\"decisions\":[{\"by\":\"A2\",\"act\":\"answer-accept\"}],\"goals\":[{\"kind\":\"consensus\"},{\"kind\":\"clean\"},{\"kind\":\"decide\"},{\"kind\":\"answer\"}],\"cards\":[{\"cites\":\"duty\",\"text\":{\"en\":\"An “ok” is a promise. It rules out lower numbers, but not higher ones.\",\"zh\":\"ok 是承诺：它拒绝更小的编号，不拒绝更大的。\"}},{\"cites\":\"G2\",\"text\":{\"en\":\"Write the number down before you promise it. Anything you don’t write down, you forget.\",\"zh\":\"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。\"}},{\"cites\":\"G3\",\"text\":{\"en\":\"A general who has promised number 2 accepts nothing new under number 1.\",\"zh\":\"承诺了编号 2，就不再接受编号 1 的新提议。\"}}],\"expect\":{\"outcome\":[\"consensus\"]}},\"own\":false,\"title\":null,\"until\":null}","state":{"$":"parent","of":{"code":"42VDVW","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"OHdMgSMkUm3nnbL3wWJdbA.ZgCPyRUFPsGILeiTcR52fifuL3S2KBiWzmwkA1iBeR8","settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"},"locked":false,"rehearsal":null,"listedOnly":false,"linksOnly":false,"meeting":2,"term":{"ended":[{"began":1767603641900,"marks":{"s1":{"participation":100,"understanding":0,"incomplete":true},"s2":{"participation":75,"understanding":0,"incomplete":true}}}],"began":1767603649800,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":5},"ticketQuestions":{}},"students":{"$":"map","entries":[["s1",{"token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ","place":{"room":"JDFHB5","seat":"P1","role":"player"}}],["s2",{"token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE","place":{"room":"JDFHB5","seat":"A1","role":"player"}}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":2,"rooms":["JDFHB5"],"members":{"$":"map","entries":[["PPXGM7",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s1"]]}],["JDFHB5",{"$":"map","entries":[["m2","s1"],["m3","s2"],["m4","s1"]]}]]},"round":2,"played":[{"round":1,"room":"PPXGM7","session":"BB2OpuTINiUJ","at":1767603642900,"lesson":null,"gone":false},{"round":2,"room":"JDFHB5","session":"Ki8CogqyHl-3","at":1767603649800,"lesson":null,"gone":false}],"expired":{"$":"map","entries":[]},"missions":{"$":"map","entries":[]},"lessons":{"$":"line","line":1,"size":1},"assignments":[{"task":{"kind":"questions","concepts":["choosing"],"count":2},"uniform":true,"title":null,"until":null,"open":true,"gone":false},{"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"uniform":true,"title":null,"until":null,"open":true,"gone":false},{"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null,"open":true,"gone":false},{"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general’s “ok” is a promise to reject every lower number.","zh":"将军回了 ok，就是承诺：从此拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own notebook and the letters that reach you.","zh":"你只看得到自己的记录本，和送到你手里的信。"},{"en":"A “prepare” letter brings a number. If you promise it, you must refuse lower numbers.","zh":"prepare 信送来一个编号。你一旦承诺，从此就要拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Tap the letter’s number to write it down. You haven’t accepted anything, so enclose “nothing”. Then stamp Promise.","zh":"点信上的编号，把它记下来。你还没接受过时间，就附上“没有”，再点“承诺”。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Now the officers send their times. Check each against your promise: either write it down and stamp Accept, or just Refuse.","zh":"接下来参谋会送来进攻时间。对照你的承诺：要么记下来再点“接受”，要么直接点“拒绝”。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"announce","by":"P2","say":{"A2":{"en":"Two of the three generals accepted, so the time is chosen. When officer 2 announces it, order the attack.","zh":"三个将军里有两个接受了，这个时间就选定了。收到参谋2的通告后，下令进攻吧。"}}},{"do":"ask","topic":"promising"}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"An “ok” is a promise. It rules out lower numbers, but not higher ones.","zh":"ok 是承诺：它拒绝更小的编号，不拒绝更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null,"open":true,"gone":false}],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"944776e297a7689b7878"},{"concept":"accepting","seed":"6e36fdf4e9f8e312bc1c"},{"concept":"choosing","seed":"3155b901705a4227e5fa"}]],["ticket-1-s2",[{"concept":"promising","seed":"95ec31cd7db35012cfed"},{"concept":"accepting","seed":"1c9fd29eab0726ed232e"}]]]},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":2,"size":2}],["meeting 2",{"$":"map","entries":[["s2",{"evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"Ki8CogqyHl-3","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"held":{"armies":2,"notebook":{"state":"working"},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}],"activities":{"game Ki8CogqyHl-3":true}}],["s1",{"evidence":[],"activities":{"game Ki8CogqyHl-3":true}}]]}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["BB2OpuTINiUJ",{"scope":{"meeting":1},"marked":true}],["Ki8CogqyHl-3",{"scope":{"meeting":2},"marked":true}]]},"gradeBy":"participation","leftOut":[],"changes":20}},"keepDays":null,"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"4","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"BB2OpuTINiUJ","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false},"stage":"revealed","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]}}},{"$":"parent","of":{"number":2,"meeting":1,"step":"4","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"BB2OpuTINiUJ","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]}}}]},"plan":{"steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}],"at":2,"slide":0,"beat":0,"since":1767603650800,"round":2,"held":null,"finished":["0","1"],"previous":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]}}},"commands":["instructor:command-114","instructor:command-115","instructor:command-116","s1:command-117","instructor:command-118","instructor:command-119","instructor:command-120","instructor:command-121","instructor:command-122","instructor:command-123","instructor:command-128","s1:command-129","s2:command-130","instructor:command-131","instructor:command-132","s2:command-133","instructor:command-134","instructor:command-135","instructor:command-136","s1:command-137","s1:command-138","s1:command-139","s1:command-140","s1:command-141","s1:command-142","s2:command-143","s2:command-144","s2:command-145","s2:command-146","instructor:command-147","instructor:command-148","instructor:command-149","instructor:command-150","instructor:command-151","instructor:command-152","instructor:command-153","instructor:command-154","instructor:command-155","instructor:command-158","instructor:command-159","instructor:command-160","instructor:command-161","instructor:command-162","instructor:command-163","instructor:command-164"],"homework":[{"assignment":1,"title":null,"until":null,"open":true,"task":{"kind":"questions","concepts":["choosing"],"count":2},"attempts":0,"scored":0,"done":0},{"assignment":2,"title":null,"until":null,"open":true,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"attempts":0,"scored":0,"done":0},{"assignment":3,"title":null,"until":null,"open":true,"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"questions":2},"attempts":0,"scored":0},{"assignment":4,"title":null,"until":null,"open":true,"lesson":{"id":"one-general","title":{"en":"One general","zh":"一个将军"},"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"questions":1},"attempts":0,"scored":0}],"people":{"$":"set","values":[]}}}', DEFAULT);
INSERT INTO three_armies.names VALUES ('snapshot/42VDVW', '85/1/0', '[["first-scene",{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}]]', DEFAULT);
INSERT INTO three_armies.names VALUES ('snapshot/42VDVW', '85/2/0', '[["s1",{"evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"BB2OpuTINiUJ","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]}}},{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"6e36fdf4e9f8e312bc1c","option":"notebook-7-7-09:00"},"ticket":true},{"concept":"choosing","right":false,"helped":false,"misconception":"own-value","source":{"kind":"question","topic":"choosing","seed":"3155b901705a4227e5fa","option":"any-time"},"ticket":true}],"activities":{"warm-up":true,"game BB2OpuTINiUJ":true,"vote 1":true,"ticket":true}}],["s2",{"evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"BB2OpuTINiUJ","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"95ec31cd7db35012cfed","option":"reject-2-nothing"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"},"ticket":true}],"activities":{"warm-up":false,"game BB2OpuTINiUJ":true,"vote 1":true,"ticket":true}}]]', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/EWCC7Q', 'm2', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/42VDVW', 'record r2', '{"id":"r2","pseudonyms":["p2"],"entry":{"name":"Uma","id":null,"email":"u2@example.org","username":"u2"},"line":1}', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/42VDVW', 'p2', 'Uma (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/972TN7', 'm2', 'Uma (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/42VDVW', 'p1', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/SMHWNQ', 'm2', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/ZFBX7W', 's1', 'Zoe Park', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/ZFBX7W', 's2', 'Abe Stone', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/ZFBX7W', 's3', 'E. Roth', DEFAULT);
INSERT INTO three_armies.names VALUES ('snapshot/ZFBX7W', 'head', '{"version":"4 code link passphrase settings locked rehearsal listedOnly linksOnly meeting term students absent left deleted arrived rooms members round played expired missions lessons assignments attempts attemptRooms unscored worksheets quizzes warmUp people portfolio shelves marking keepDays discussions plan","length":89,"sizes":[8018,1134,3706]}', DEFAULT);
INSERT INTO three_armies.names VALUES ('snapshot/ZFBX7W', '89/0/0', '{"$":"parent","of":{"length":89,"size":15566,"last":"{\"type\":\"stepped\",\"step\":8,\"slide\":0,\"campaign\":true,\"at\":1767603677800}","state":{"$":"parent","of":{"code":"ZFBX7W","link":"S9KJUh731uY1MqQGVQShZaR7S1mFEpcXxcBHr_IBnVc","passphrase":"qfmh0WLSlOtuTMUkzXHoUQ.j-Y7epAujTO7xh9Z6x8w1FvGJlyggpgDVCDrEZBB8sM","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"},"locked":false,"rehearsal":null,"listedOnly":false,"linksOnly":false,"meeting":1,"term":{"ended":[],"began":1767603667600,"legacyGrades":null,"ticketsFrom":1,"ticketSizes":{"1":9},"ticketQuestions":{"1":[{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},{"concept":null,"text":"突袭之后还剩下什么？","options":[{"id":"a","text":"记录本"},{"id":"b","text":"什么都没有"}],"key":"b","explanation":{"text":"","misconceptions":{}}}]}},"students":{"$":"map","entries":[["s2",{"token":"qVGUbi_L6VNu81GGYW3Uy5iKX5nLdlyU4O_vgOkO9Mw","place":{"room":"5T8K9Z","seat":"A1","role":"player"}}],["s3",{"token":"Kbud30icUBg23dq58UZp7-atTRZrG8ORFkeJD3FjE3o","place":{"room":"5T8K9Z","seat":"A2","role":"player"}}],["s1",{"token":"fVEtQJ--dFQKd8FmCxyd5jIJhrzzvp8O7pMm2Ia9JqY","place":{"room":"5T8K9Z","seat":"P1","role":"player"}}]]},"absent":{"$":"map","entries":[]},"left":{"$":"map","entries":[]},"deleted":{"$":"set","values":[]},"arrived":3,"rooms":["5T8K9Z"],"members":{"$":"map","entries":[["5T8K9Z",{"$":"map","entries":[["m2","s2"],["m3","s3"],["m4","s1"],["m5","s1"],["m6","s2"],["m7","s3"]]}]]},"round":1,"played":[{"round":1,"room":"5T8K9Z","session":"hQcxuZSUwdf0","at":1767603669400,"lesson":null,"gone":false}],"expired":{"$":"map","entries":[]},"missions":{"$":"map","entries":[]},"lessons":{"$":"line","line":1,"size":1},"assignments":[],"attempts":{"$":"map","entries":[]},"attemptRooms":{"$":"map","entries":[]},"unscored":{"$":"map","entries":[]},"worksheets":{"$":"map","entries":[]},"quizzes":{"$":"map","entries":[["ticket-1-s1",[{"concept":"promising","seed":"447a26c06a0fd5c46f4b"},{"concept":"accepting","seed":"e5a1b3da9b13e11c6833"},{"concept":"choosing","seed":"b0a95ceb1e25ee1002f1"},{"concept":"majorities","seed":"e8b6fc6436459f4b3b98"},{"concept":"reporting","seed":"eae365c691bd5075a430"},{"concept":"promising","seed":"400ee587fe29749c17dc"},{"concept":"accepting","seed":"93fa455c08ab905f270f"},{"own":0},{"own":1}]],["ticket-1-s2",[{"concept":"promising","seed":"86bcbcdf6a545c99efb5"},{"concept":"accepting","seed":"0849c2c38f9bcf636c12"},{"concept":"choosing","seed":"80f1865b29ad09ad20f2"},{"concept":"majorities","seed":"03d9146d1608d0756fff"},{"concept":"reporting","seed":"a4cbd9dbc9601786f580"}]],["ticket-1-s3",[{"concept":"promising","seed":"bc8e683b00778aa0eecf"}]]]},"warmUp":{"$":"parent","of":{"solutions":{"$":"map","entries":[]},"shown":null}},"people":0,"portfolio":{"$":"map","entries":[["meeting 1",{"$":"line","line":2,"size":3}]]},"shelves":{"$":"map","entries":[]},"marking":{"$":"parent","of":{"games":{"$":"map","entries":[["hQcxuZSUwdf0",{"scope":{"meeting":1},"marked":true}]]},"gradeBy":"understanding","leftOut":[],"changes":26}},"keepDays":null,"discussions":{"$":"parent","of":[{"$":"parent","of":{"number":1,"meeting":1,"step":"vote","question":{"concept":"majorities","text":"How many of **five** acceptors are a majority?","options":[{"id":"a","text":"2"},{"id":"b","text":"3"},{"id":"c","text":"5"}],"key":"b","explanation":{"text":"More than half.","misconceptions":{}}},"origin":null,"stage":"revealed","first":{"$":"map","entries":[["s1","b"],["s2","a"]]},"second":{"$":"map","entries":[]},"skipped":true}},{"$":"parent","of":{"number":2,"meeting":1,"step":"talk","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"hQcxuZSUwdf0","seq":7,"at":800,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false},"stage":"first-vote","first":{"$":"map","entries":[]},"second":{"$":"map","entries":[]},"film":{"before":["opening","pause"],"after":[1,"charge"]},"shot":null}}]},"plan":{"steps":[{"kind":"arrive","minutes":2,"id":"door"},{"kind":"brief","minutes":3,"id":"brief","slideNotes":{"problem":"Begin with the two generals."}},{"kind":"slides","minutes":5,"id":"own","title":"Quorums","notes":"Go slowly.","slides":["# Quorums","- 多数派"]},{"kind":"vote","minutes":2,"id":"vote","question":{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"}},{"kind":"play","minutes":8,"id":"game","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}},{"kind":"discuss","minutes":5,"id":"talk"},{"kind":"play","minutes":5,"id":"scene","lesson":"first-scene"},{"kind":"ticket","minutes":5,"id":"ticket","questions":[{"text":"How many of **five** acceptors are a majority?","options":["2","3","5"],"answer":1,"explanation":"More than half.","concept":"majorities"},{"text":"突袭之后还剩下什么？","options":["记录本","什么都没有"],"answer":1}]},{"kind":"end","minutes":null,"id":"end"}],"at":8,"slide":0,"beat":0,"since":1767603677800,"round":1,"held":null,"finished":["door","brief","own","vote","game","talk","ticket"],"previous":null,"campaign":true}}},"commands":["instructor:command-170","instructor:command-171","instructor:command-172","instructor:command-173","instructor:command-174","instructor:command-175","instructor:command-176","s1:command-177","s2:command-178","instructor:command-179","instructor:command-180","instructor:command-181","instructor:command-182","instructor:command-183","instructor:command-184","instructor:command-185","instructor:command-186","instructor:command-187","instructor:command-188","instructor:command-189","instructor:command-192","instructor:command-194","instructor:command-195","instructor:command-196","s1:command-197","s1:command-198","s1:command-199","s1:command-200","s1:command-201","s1:command-202","s1:command-203","s1:command-204","s1:command-205","s1:command-206","s1:command-207","s1:command-208","s1:command-209","s1:command-210","s1:command-211","s1:command-212","s1:command-213","s1:command-214","s2:command-215","s2:command-216","s2:command-217","s2:command-218","s2:command-219","s2:command-220","s2:command-221","s2:command-222","s2:command-223","s2:command-224","s3:command-225","s3:command-226","instructor:command-227"],"homework":[],"people":{"$":"set","values":[]}}}', DEFAULT);
INSERT INTO three_armies.names VALUES ('snapshot/ZFBX7W', '89/1/0', '[["first-scene",{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}]]', DEFAULT);
INSERT INTO three_armies.names VALUES ('snapshot/ZFBX7W', '89/2/0', '[["s2",{"evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"vote","discussion":1,"option":"a"}},{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"hQcxuZSUwdf0","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"held":{"armies":2,"notebook":{"promised":0,"accepted":null},"letters":[]},"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"86bcbcdf6a545c99efb5","option":"reject-2-1-07:00"},"ticket":true},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"0849c2c38f9bcf636c12","option":"accepted-4-4-06:00"},"ticket":true},{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"80f1865b29ad09ad20f2","option":"time-04:00"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"03d9146d1608d0756fff","option":"count-1"},"ticket":true},{"concept":"reporting","right":false,"helped":false,"misconception":"report-nothing","source":{"kind":"question","topic":"reporting","seed":"a4cbd9dbc9601786f580","option":"report-nothing"},"ticket":true}],"activities":{"vote 1":true,"game hQcxuZSUwdf0":true,"ticket":true}}],["s3",{"evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"bc8e683b00778aa0eecf","option":"prepare-8"},"ticket":true}],"activities":{"vote 1":false,"ticket":true}}],["s1",{"evidence":[{"concept":"majorities","right":true,"helped":false,"source":{"kind":"vote","discussion":1,"option":"b"}},{"concept":"promising","right":false,"helped":false,"misconception":"rejection-is-recorded","source":{"kind":"question","topic":"promising","seed":"447a26c06a0fd5c46f4b","option":"reject-3-nothing"},"ticket":true},{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"e5a1b3da9b13e11c6833","option":"notebook-3-5-05:00"},"ticket":true},{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"b0a95ceb1e25ee1002f1","option":"no-time"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"question","topic":"majorities","seed":"e8b6fc6436459f4b3b98","option":"count-1"},"ticket":true},{"concept":"reporting","right":false,"helped":false,"misconception":"report-unaccepted","source":{"kind":"question","topic":"reporting","seed":"eae365c691bd5075a430","option":"report-4-04:00"},"ticket":true},{"concept":"promising","right":true,"helped":false,"source":{"kind":"question","topic":"promising","seed":"400ee587fe29749c17dc","option":"reject-6-3-06:00"},"ticket":true},{"concept":"accepting","right":false,"helped":false,"misconception":"accepting-keeps-promise","source":{"kind":"question","topic":"accepting","seed":"93fa455c08ab905f270f","option":"notebook-2-3-07:00"},"ticket":true},{"concept":"majorities","right":true,"helped":false,"source":{"kind":"own","index":0,"option":"b"},"ticket":true},{"concept":null,"right":true,"helped":false,"source":{"kind":"own","index":1,"option":"b"},"ticket":true}],"activities":{"vote 1":true,"game hQcxuZSUwdf0":true,"ticket":true}}]]', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/ZFBX7W', 'p1', 'Zoe Park', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/ZFBX7W', 'p2', 'Abe Stone', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/ZFBX7W', 'p3', 'Mia Holt', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/ZFBX7W', 'record rs3', '{"id":"rs3","pseudonyms":["s3"],"apart":true,"into":"r4"}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/ZFBX7W', 'record r5', '{"id":"r5","pseudonyms":["s4"],"apart":true}', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/ZFBX7W', 's4', 'Lev', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/ZFBX7W', 'records', '5', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/ZFBX7W', 'record r1', '{"id":"r1","pseudonyms":["s1","p1"],"entry":{"name":"Zoe Park","id":"200","email":"student0@example.org","username":null,"canvasId":"440","section":"Lab A"},"line":0,"link":"pssDhI0C-nZinNIDgkAgGUtkmbDsd9q2"}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/ZFBX7W', 'record r2', '{"id":"r2","pseudonyms":["s2","p2"],"entry":{"name":"Abe Stone","id":"201","email":"student1@example.org","username":null,"canvasId":"441","section":"Lab A"},"line":1,"link":"IISOj6z4WCp6NoMUwzZpXxOSBw7bJi-L","adjustments":{"meeting_1":{"understanding":85,"note":"His phone died."}}}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/ZFBX7W', 'record r3', '{"id":"r3","pseudonyms":["p3"],"entry":{"name":"Mia Holt","id":"202","email":"student2@example.org","username":null,"canvasId":"442","section":"Lab B"},"line":2,"link":"RNfSlQbsqGBVzyDW_BkvFiwowPULGu9Z","adjustments":{"meeting_1":{"excused":true}}}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/ZFBX7W', 'record r4', '{"id":"r4","pseudonyms":[],"entry":{"name":"Eli Roth","id":"203","email":"student3@example.org","username":null,"canvasId":"443","section":"Lab B"},"line":3,"link":"YTKSohr8Cx5YTFskTET_b-QTC-W7FgCL","adjustments":{"homework_1":{"until":1769904000000}}}', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/SJWVQQ', 's2', 'Bob', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/SJWVQQ', 'p2', 'Bob', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/SJWVQQ', 'p3', 'Cat', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/SJWVQQ', 's4', 'Dan', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/SJWVQQ', 'p4', 'Dan', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/SJWVQQ', 'record rs2', '{"id":"rs2","pseudonyms":["s2","p2"]}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/SJWVQQ', 'record rs3', '{"id":"rs3","pseudonyms":["s3","p3"]}', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/SJWVQQ', 'record rs4', '{"id":"rs4","pseudonyms":["s4","p4"]}', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/5VBPDM', 'm1', 'Kai', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/5VBPDM', 'm2', 'Lou', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/5VBPDM', 'm3', 'Mo', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/5VBPDM', 'm4', 'Ned', DEFAULT);
INSERT INTO three_armies.version VALUES (4);
ALTER TABLE ONLY three_armies.guesses
    ADD CONSTRAINT guesses_pkey PRIMARY KEY (key);
ALTER TABLE ONLY three_armies.heads
    ADD CONSTRAINT heads_pkey PRIMARY KEY (stream);
ALTER TABLE ONLY three_armies.log
    ADD CONSTRAINT log_pkey PRIMARY KEY (stream, after);
ALTER TABLE ONLY three_armies.names
    ADD CONSTRAINT names_pkey PRIMARY KEY (stream, member);
