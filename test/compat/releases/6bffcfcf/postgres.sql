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
INSERT INTO three_armies.heads VALUES ('room/RRKT8R', 10, 1767603633400, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/HR8XGE', 10, 1767603627000, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/03T8466_vOy-', 42, 1767603658100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/8883PB', 9, 1767603658100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/QQ48EG', 8, 1767603627900, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Qwwr1zbYBH8z', 24, 1767603635700, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Fv35n34SVBKQ', 18, 1767603617000, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/bUZfhgwD1fYV', 12, 1767603644600, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/R74NRN', 21, 1767603617100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/6CVJPT', 9, 1767603636200, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/3RWNPB', 8, 1767603659700, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/kshek7AyxQ-h', 12, 1767603651800, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/ERM4M4', 12, 1767603651800, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/AZ9FYA', 18, 1767603629400, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/xSOXu1iB67xh', 44, 1767603608700, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/FHXVX4', 15, 1767603608900, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('key/links', 1, 1767603609500, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/5GVC3N', 7, 1767603609900, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/8EsBtfgGjP0N', 10, 1767603609900, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/V92V3G', 5, 1767603630000, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Jck46NWejgFZ', 23, 1767603639500, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/QF3T43', 59, 1767603631100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/Na2Fuxx9Gxk5', 13, 1767603621300, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/PSY397', 10, 1767603621300, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/F9ME2C', 12, 1767603611200, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/uiubtguPccPd', 11, 1767603612200, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/UKPkP8mbBb9r', 20, 1767603661400, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/B7EAD_CVrEpV', 7, 1767603640700, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/BQ7WHS', 9, 1767603640800, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/sWsySPiLwuuh', 10, 1767603624100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/EEDZQZ', 9, 1767603624100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/C57N4B', 10, 1767603662100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/6SS892', 105, 1767603662100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/6xVb_JhKtBRs', 9, 1767603633100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/QSDX3E', 11, 1767603633100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('class/G8FJRS', 11, 1767603633100, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('room/33VTY7', 20, 1767603648800, 2, DEFAULT);
INSERT INTO three_armies.heads VALUES ('session/2Yh_-CnHNk2S', 20, 1767603662900, 2, DEFAULT);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 0, '', '{"type":"opened","code":"FHXVX4","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}}}
{"type":"joined","member":"m1","token":"KxUI3NCiUOtyZ8G5t6e6OVId8lAyPcI2h9ss1KmwkV0"}', 2922316421);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 2, 'm1:command-1', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}', 3022998005);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 3, '', '{"type":"joined","member":"m2","token":"PD9NZmgfXCPwNbKbkTj9oWVSGmQvWc9fnVPebgGToog"}', 2564634593);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 4, '', '{"type":"joined","member":"m3","token":"eOCpv1xWt3Og2MhpD8H5A-2rgxOxuKVf2ildPtAALfM"}', 2649104345);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 5, '', '{"type":"joined","member":"m4","token":"fQaVQ8hLa8ntZQxaZ3UOrKhvVzk8r4FgFqCxUlvE8SU"}', 2208111766);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 6, '', '{"type":"joined","member":"m5","token":"EqOtWjUnkOG1L7F18ZlkbnPXIsqxQiZwle8FHJtmA1A"}', 638990541);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 7, 'm2:command-2', '{"type":"sat","member":"m2","seat":"P1"}', 2414756530);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 8, 'm3:command-4', '{"type":"sat","member":"m3","seat":"A1"}', 3798844666);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 9, 'm4:command-5', '{"type":"sat","member":"m4","seat":"A2"}', 1040691237);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 10, 'm5:command-6', '{"type":"commanded","member":"m5"}', 504888536);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 11, 'm1:command-7', '{"type":"manned","seat":"P2","bot":true}', 3188093055);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 12, 'm1:command-8', '{"type":"begun","session":"xSOXu1iB67xh"}', 3765876869);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 0, '', '{"format":"three-armies.record/1","id":"xSOXu1iB67xh","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 1191809070);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 5, 'm2:command-9', '{"seq":5,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":8,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}', 1694807065);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 9, '', '{"seq":9,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 2297631948);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 11, 'm3:command-10', '{"seq":11,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 2672483773);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 13, 'm4:command-11', '{"seq":13,"at":1300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1800,"fate":"arrive","until":null}', 1501847686);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 15, '', '{"seq":15,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2316885768);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 16, '', '{"seq":16,"at":1800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 1740042161);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 17, 'm2:command-12', '{"seq":17,"at":1900,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1900,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1900,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2400,"fate":"arrive","until":null}
{"seq":20,"at":1900,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 3394005238);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 21, '', '{"seq":21,"at":2400,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 3187740908);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 23, 'm3:command-13', '{"seq":23,"at":2500,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2500,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3000,"fate":"arrive","until":null}', 3151893821);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 25, '', '{"seq":25,"at":3000,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 4120136446);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 26, 'm4:command-14', '{"seq":26,"at":3100,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3100,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3600,"fate":"arrive","until":null}', 1731280927);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 28, '', '{"seq":28,"at":3600,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 1633307223);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 29, 'm2:command-15', '{"seq":29,"at":3700,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 3913355737);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 30, 'm2:command-16', '{"seq":30,"at":3800,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3800,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4300,"fate":"arrive","until":null}', 1700468282);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 32, 'm5:command-17', '{"seq":32,"at":3900,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":5300,"fate":"arrive","until":null}', 1409249653);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 33, 'm5:command-18', '{"seq":33,"at":4000,"type":"departed","letter":"e2rbpwwq12cw","copy":2,"due":5800,"fate":"arrive","until":null}', 2500824933);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 34, 'm5:command-19', '{"seq":34,"at":4100,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":null,"fate":"arrive","until":null}', 1396922823);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 35, 'm5:command-20', '{"seq":35,"at":4200,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}', 2047659687);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 37, 'm5:command-21', '{"seq":37,"at":4300,"type":"captured","letter":"e2rbpwwq12cw","copy":2}', 2023267238);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 38, 'm4:command-22', '{"seq":38,"at":4400,"type":"wrote","by":"A2","notebook":{"promised":1,"accepted":null}}', 3194743344);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 39, 'm2:command-23', '{"seq":39,"at":4500,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 2925561477);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 40, 'm1:command-24', '{"seq":40,"at":4600,"type":"paused"}', 2457137338);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 41, 'm1:command-26', '{"seq":41,"at":4600,"type":"resumed"}', 2307972687);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 42, 'm1:command-27', '{"seq":42,"at":4700,"type":"dawn","ends":5700}', 3160443654);
INSERT INTO three_armies.log VALUES ('session/xSOXu1iB67xh', 43, '', '{"seq":43,"at":5700,"type":"ended"}', 1388830443);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 13, '', '{"type":"over"}', 1413615311);
INSERT INTO three_armies.log VALUES ('room/FHXVX4', 14, 'm1:command-28', '{"type":"released"}', 473598197);
INSERT INTO three_armies.log VALUES ('key/links', 0, '', '{"key":"pw_9iI6CI05WhozJeXCNGCesTWaITe_rIFO4eljIZDM"}', 1451374077);
INSERT INTO three_armies.log VALUES ('room/5GVC3N', 0, '', '{"type":"opened","code":"5GVC3N","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":60000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"v9024qCnVyj4ZYybeVPV8sYJJbYTRAohMLg5U4ZqJ-A"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"8EsBtfgGjP0N"}', 393419244);
INSERT INTO three_armies.log VALUES ('session/8EsBtfgGjP0N', 0, '', '{"format":"three-armies.record/1","id":"8EsBtfgGjP0N","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000","parent":{"session":"xSOXu1iB67xh","seq":7}}
{"seq":1,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":4,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":5,"at":600,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":600,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":600,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":600,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":600,"type":"paused"}', 1509697586);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 0, '', '{"type":"opened","code":"F9ME2C","settings":{"armies":2,"acceptRule":"seed","tent":"separate","wishes":["06:00","07:00"],"level":"guided","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"t_c5c_oiVS8ShgQuPS0CeZrfU8rK7lPgoEW_tuvU8UM"}', 1213099085);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 2, '', '{"type":"joined","member":"m2","token":"lqk-5-bMCZRdvP655v8Xljdt3MtGNZL3QICZmFzk7UM"}', 3993691948);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 3, '', '{"type":"joined","member":"m3","token":"eB5NCDRW2xv8HtUulsPw8bcfTiGghS79zjgMLPA7P20"}', 425168436);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 4, 'm3:command-29', '{"type":"sat","member":"m3","seat":"P1"}', 2824743651);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 5, 'm3:command-30', '{"type":"stood","member":"m3"}', 1688879298);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 6, 'm3:command-31', '{"type":"left","member":"m3"}', 4063662020);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 7, 'm1:command-32', '{"type":"sat","member":"m1","seat":"P1"}', 2909111990);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 8, 'm2:command-33', '{"type":"sat","member":"m2","seat":"A1"}', 3400428933);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 9, 'm1:command-34', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 1024944579);
INSERT INTO three_armies.log VALUES ('room/F9ME2C', 11, 'm1:command-35', '{"type":"begun","session":"uiubtguPccPd"}', 2844264960);
INSERT INTO three_armies.log VALUES ('session/uiubtguPccPd', 0, '', '{"format":"three-armies.record/1","id":"uiubtguPccPd","armies":2,"acceptRule":"seed","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"guided","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2836532303);
INSERT INTO three_armies.log VALUES ('session/uiubtguPccPd', 5, 'm1:command-36', '{"seq":5,"at":200,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":200,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":700,"fate":"arrive","until":null}', 2834047612);
INSERT INTO three_armies.log VALUES ('session/uiubtguPccPd', 7, '', '{"seq":7,"at":700,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 3212934310);
INSERT INTO three_armies.log VALUES ('session/uiubtguPccPd', 8, 'm1:command-38', '{"seq":8,"at":900,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":900,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1400,"fate":"arrive","until":null}', 2493817463);
INSERT INTO three_armies.log VALUES ('session/uiubtguPccPd', 10, 'm1:command-39', '{"seq":10,"at":1000,"type":"paused"}', 2170725548);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 0, '', '{"type":"opened","code":"QF3T43","link":"qF4p9GBNI0emJlUieAoZi7J7W1XPBlJAp3YOxLNCUsY","passphrase":"hA9PiMduW5V4IC8ceg2H0w.155VG942uGsXoGwGROpx_b304T1ywjjoiSccO7OfeFE","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}', 4135842636);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 1, '', '{"type":"relinked","link":"StkB7NEqZHLw9hoEIdhBHHKixvxrzvqWPTx9cnlpslo"}', 1705325649);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 2, '', '{"type":"relinked","link":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 1218842404);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 3, 'instructor:command-40', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 802936101);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 4, 'instructor:command-41', '{"type":"kept","days":90}', 378553557);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 5, '', '{"type":"arrived","student":"s1","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}', 3720200583);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 6, '', '{"type":"arrived","student":"s2","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}', 696863557);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 7, '', '{"type":"arrived","student":"s3","token":"TDAS3O2H1P_AvoKm1J-JdwIdnf468s4upSykf0mDMns"}', 3856464288);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 8, 'instructor:command-42', '{"type":"left","student":"s3"}', 293306513);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 9, 'instructor:command-43', '{"type":"roomed","room":"R74NRN"}
{"type":"placed","student":"s1","place":{"room":"R74NRN","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"R74NRN","seat":"P2","role":"player"}}', 1216114575);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 0, '', '{"type":"opened","code":"R74NRN","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"QF3T43"}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 978827172);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 12, '', '{"type":"enrolled","room":"R74NRN","members":{"m2":"s1","m3":"s2"}}', 4240606973);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 2, '', '{"type":"joined","member":"m2","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}
{"type":"joined","member":"m3","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 1494253344);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 13, 'instructor:command-44', '{"type":"placed","student":"s2","place":null}', 1545303977);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 6, '', '{"type":"left","member":"m3"}', 1395401098);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 14, 'instructor:command-45', '{"type":"placed","student":"s1","place":{"room":"R74NRN","seat":"A1","role":"player"}}', 639052773);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 7, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"A1"}', 2547420047);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 15, 'instructor:command-46', '{"type":"placed","student":"s2","place":{"room":"R74NRN","seat":"P1","role":"player"}}', 2497786970);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 16, '', '{"type":"enrolled","room":"R74NRN","members":{"m4":"s2"}}', 1535551526);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 9, '', '{"type":"joined","member":"m4","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m4","seat":"P1"}', 2360395720);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 17, 'instructor:command-47', '{"type":"placed","student":"s1","place":{"room":"R74NRN","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"R74NRN","seat":"A1","role":"player"}}', 3405391379);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 11, '', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m4"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}', 609639855);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 15, 'm1:command-48', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 2880004106);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 17, 'm1:command-49', '{"type":"begun","session":"Fv35n34SVBKQ"}', 388618595);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 0, '', '{"format":"three-armies.record/1","id":"Fv35n34SVBKQ","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1678527389);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 19, '', '{"type":"played","room":"R74NRN","session":"Fv35n34SVBKQ","at":1767603614800,"scope":{"meeting":1}}', 465198330);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 5, 'm2:command-50', '{"seq":5,"at":400,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":400,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":900,"fate":"arrive","until":null}', 1815367793);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 7, '', '{"seq":7,"at":900,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 59801120);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 8, 'm4:command-51', '{"seq":8,"at":1000,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1000,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1500,"fate":"arrive","until":null}', 2971966017);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 10, 'm2:command-52', '{"seq":10,"at":1100,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}
{"seq":11,"at":1100,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":1600,"fate":"arrive","until":null}', 1796163402);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 12, '', '{"seq":12,"at":1500,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1174269309);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 13, '', '{"seq":13,"at":1600,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 3345735012);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 14, 'm4:command-53', '{"seq":14,"at":1700,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}}
{"seq":15,"at":1700,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":2200,"fate":"arrive","until":null}', 2255695080);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 20, 'instructor:command-54', '{"type":"frozen","ask":1,"rooms":["R74NRN"],"truths":{"R74NRN":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":null,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"R74NRN":{"session":"Fv35n34SVBKQ","seq":15}}}', 1291251262);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 18, '', '{"type":"frozen","still":false}', 36581096);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 16, '', '{"seq":16,"at":1900,"type":"paused"}', 2304948396);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 21, 's2:command-55', '{"type":"guessed","ask":1,"student":"s2","guess":{"chosen":false,"value":null,"open":true,"known":[]},"grades":{"chosen":"right","value":null,"open":"lucky","known":null}}', 1070044166);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 22, 's1:command-56', '{"type":"guessed","ask":1,"student":"s1","guess":{"chosen":true,"value":"06:00","open":false,"known":["P1"]},"grades":{"chosen":"wrong","value":"wrong","open":"wrong","known":"wrong"}}', 201182893);
INSERT INTO three_armies.log VALUES ('session/Fv35n34SVBKQ', 17, 'm1:command-57', '{"seq":17,"at":1900,"type":"ended"}', 1581077636);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 19, '', '{"type":"over"}', 1802266040);
INSERT INTO three_armies.log VALUES ('room/PSY397', 8, 'm2:command-63', '{"type":"replied","question":0,"answer":false,"seq":7}', 2246124428);
INSERT INTO three_armies.log VALUES ('session/Na2Fuxx9Gxk5', 8, 'm2:command-64', '{"seq":8,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 1665564636);
INSERT INTO three_armies.log VALUES ('session/Na2Fuxx9Gxk5', 10, 'm2:command-65', '{"seq":10,"at":2400,"type":"dawn","ends":2900}', 154972810);
INSERT INTO three_armies.log VALUES ('session/Na2Fuxx9Gxk5', 11, '', '{"seq":11,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 4043373549);
INSERT INTO three_armies.log VALUES ('session/Na2Fuxx9Gxk5', 12, '', '{"seq":12,"at":2900,"type":"ended"}', 2145138417);
INSERT INTO three_armies.log VALUES ('room/PSY397', 9, '', '{"type":"over"}', 3843240458);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 36, '', '{"type":"scored","room":"PSY397","result":{"lasted":2900,"outcome":"undecided","goals":[true,true],"broken":[],"answers":["right"],"acted":true,"ended":1767603621300}}', 55178307);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 2, 'instructor:command-85', '{"type":"roomed","room":"QSDX3E"}
{"type":"placed","student":"s1","place":{"room":"QSDX3E","seat":"P1","role":"player"}}', 937723361);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 23, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"progress","right":true,"helped":false,"source":{"kind":"move","session":"Fv35n34SVBKQ","seq":10,"seat":"P1","decision":"move 1","command":{"type":"prepare","to":["A1"],"n":3},"rule":null,"stopped":false}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"Fv35n34SVBKQ","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"Fv35n34SVBKQ","seq":14,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":3,"accepted":null},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":3,"re":"64a26f4ayfg0","kind":"promise","accepted":null}},"rule":null,"stopped":false,"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"prepare","n":3}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game Fv35n34SVBKQ","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game Fv35n34SVBKQ","done":true}
{"type":"marked","session":"Fv35n34SVBKQ"}', 1042712879);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 28, 'instructor:command-58', '{"type":"shown","ask":1}', 3059575911);
INSERT INTO three_armies.log VALUES ('room/R74NRN', 20, '', '{"type":"thawed"}', 181146545);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 29, 'instructor:command-59', '{"type":"thawed","ask":1}', 1225075712);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 30, 'instructor:command-60', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 890292387);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 31, 'instructor:command-61', '{"type":"assigned","assignment":1,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}},"own":true,"title":"Week 3","until":null}', 576318880);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 32, 'instructor:command-62', '{"type":"assignment-set","assignment":1,"open":true,"until":1769904000000}', 1583910537);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 33, '', '{"type":"attempted","assignment":1,"person":"p1","role":"A1","at":1767603618400,"token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI","room":"PSY397"}', 1895226026);
INSERT INTO three_armies.log VALUES ('room/PSY397', 0, '', '{"type":"opened","code":"PSY397","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"QF3T43","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 4115036558);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 34, '', '{"type":"enrolled","room":"PSY397","members":{"m2":"p1"}}', 2913079503);
INSERT INTO three_armies.log VALUES ('room/PSY397', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"Na2Fuxx9Gxk5"}', 853279058);
INSERT INTO three_armies.log VALUES ('session/Na2Fuxx9Gxk5', 0, '', '{"format":"three-armies.record/1","id":"Na2Fuxx9Gxk5","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2346677006);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 35, '', '{"type":"played","room":"PSY397","session":"Na2Fuxx9Gxk5","at":1767603618400,"lesson":"first-promise","scope":{"assignment":1}}', 2324410204);
INSERT INTO three_armies.log VALUES ('session/Na2Fuxx9Gxk5', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 362429574);
INSERT INTO three_armies.log VALUES ('session/Na2Fuxx9Gxk5', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2868445431);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 58, '', '{"type":"listed","only":true}', 2824926339);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 37, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"Na2Fuxx9Gxk5","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"Na2Fuxx9Gxk5 0","option":"false"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"Na2Fuxx9Gxk5"}', 669110860);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 41, '', '{"type":"attempted","assignment":1,"person":"p2","role":"A1","at":1767603621400,"token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ","room":"EEDZQZ"}', 1512215144);
INSERT INTO three_armies.log VALUES ('room/EEDZQZ', 0, '', '{"type":"opened","code":"EEDZQZ","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"QF3T43","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 3867177539);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 42, '', '{"type":"enrolled","room":"EEDZQZ","members":{"m2":"p2"}}', 2820022246);
INSERT INTO three_armies.log VALUES ('room/EEDZQZ', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"sWsySPiLwuuh"}', 455013498);
INSERT INTO three_armies.log VALUES ('session/sWsySPiLwuuh', 0, '', '{"format":"three-armies.record/1","id":"sWsySPiLwuuh","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 493305194);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 43, '', '{"type":"played","room":"EEDZQZ","session":"sWsySPiLwuuh","at":1767603621400,"lesson":"first-promise","scope":{"assignment":1}}', 3266174753);
INSERT INTO three_armies.log VALUES ('session/sWsySPiLwuuh', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 3806792624);
INSERT INTO three_armies.log VALUES ('session/sWsySPiLwuuh', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1583744283);
INSERT INTO three_armies.log VALUES ('session/sWsySPiLwuuh', 8, 'm2:command-66', '{"seq":8,"at":2200,"type":"dawn","ends":2700}', 1911087562);
INSERT INTO three_armies.log VALUES ('session/sWsySPiLwuuh', 9, '', '{"seq":9,"at":2700,"type":"ended"}', 1683457766);
INSERT INTO three_armies.log VALUES ('room/EEDZQZ', 8, '', '{"type":"over"}', 1793506843);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 44, '', '{"type":"scored","room":"EEDZQZ","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603624100}}', 717605115);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 45, '', '{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p2"],"activity":"homework end","done":false}
{"type":"marked","session":"sWsySPiLwuuh"}', 4185765759);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 48, '', '{"type":"attempted","assignment":1,"person":"p3","role":"A1","at":1767603624200,"token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU","room":"HR8XGE"}', 1084159979);
INSERT INTO three_armies.log VALUES ('room/HR8XGE', 0, '', '{"type":"opened","code":"HR8XGE","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"acceptRule":"textbook","tent":"separate"}},"class":"QF3T43","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 131587199);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 49, '', '{"type":"enrolled","room":"HR8XGE","members":{"m2":"p3"}}', 1283629673);
INSERT INTO three_armies.log VALUES ('room/HR8XGE', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"aoHyFtCLa8mo"}', 3253364415);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 0, '', '{"type":"opened","code":"G8FJRS","link":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 4029893681);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 1, '', '{"type":"arrived","student":"s1","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}', 2630522854);
INSERT INTO three_armies.log VALUES ('class/6SS892', 3, '', '{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}', 257161762);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 50, '', '{"type":"played","room":"HR8XGE","session":"aoHyFtCLa8mo","at":1767603624200,"lesson":"first-promise","scope":{"assignment":1}}', 3325207760);
INSERT INTO three_armies.log VALUES ('room/HR8XGE', 8, '', '{"type":"over"}', 1606470636);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 51, '', '{"type":"scored","room":"HR8XGE","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603626900}}', 2506252341);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 52, '', '{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework","done":false}
{"type":"participated","scope":{"assignment":1},"who":["p3"],"activity":"homework end","done":false}
{"type":"marked","session":"aoHyFtCLa8mo"}', 3504692597);
INSERT INTO three_armies.log VALUES ('room/HR8XGE', 9, '', '{"type":"cleared"}', 2523040006);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 55, '', '{"type":"erased","session":"aoHyFtCLa8mo"}', 3015018912);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 0, '', '{"type":"opened","code":"AZ9FYA","link":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 320039514);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 1, '', '{"type":"arrived","student":"s1","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 2578386);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 2, 'instructor:command-68', '{"type":"roomed","room":"QQ48EG"}
{"type":"placed","student":"s1","place":{"room":"QQ48EG","seat":"P1","role":"player"}}', 2066525508);
INSERT INTO three_armies.log VALUES ('room/QQ48EG', 0, '', '{"type":"opened","code":"QQ48EG","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"AZ9FYA"}
{"type":"joined","member":"m1","token":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA"}', 3240916047);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 4, '', '{"type":"enrolled","room":"QQ48EG","members":{"m2":"s1"}}', 3906362754);
INSERT INTO three_armies.log VALUES ('room/QQ48EG', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}
{"type":"sat","member":"m2","seat":"P1"}', 2738971512);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 5, 'instructor:command-69', '{"type":"round","round":2}
{"type":"placed","student":"s1","place":{"room":"QQ48EG","seat":"P2","role":"player"}}', 1412272922);
INSERT INTO three_armies.log VALUES ('room/QQ48EG', 4, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"P2"}', 2298970682);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 7, 'instructor:command-70', '{"type":"unroomed","room":"QQ48EG"}', 1006087766);
INSERT INTO three_armies.log VALUES ('room/QQ48EG', 6, '', '{"type":"left","member":"m2"}
{"type":"rekeyed","member":"m1","token":""}', 3691613663);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 8, 'instructor:command-71', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 2703362718);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 9, 'instructor:command-72', '{"type":"lesson-dropped","lesson":"first-promise"}', 2649234167);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 10, 'instructor:command-73', '{"type":"assigned","assignment":1,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"guided","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"routine":"by-hand","id":"one-officer","title":{"en":"One officer","zh":"一个参谋"},"minutes":4,"idea":{"en":"An officer proposes a time in two phases, and each phase needs only a majority of the generals.","zh":"提议进攻时间要分两个阶段，每个阶段只要多数将军答应就够了。"},"before":[{"en":"Officer 1 wants to attack at 06:00, but the generals decide.","zh":"参谋1想在 06:00 进攻。要将军们批准才行。"},{"en":"First comes “prepare”: the officer sends a number and asks for promises.","zh":"参谋先送出编号，请将军们承诺。这叫 prepare。"},{"en":"Then comes “accept”: with two promises, the officer sends the time.","zh":"拿到两个承诺，参谋再送出时间。这叫 commit。"}],"after":[{"en":"The prepare letter did two jobs. It asked the generals what they had already accepted (nothing, this time), and it got them to promise to reject lower numbers. Only then did the accept letter ask them to accept a time.","zh":"prepare 做了两件事：问清将军以前接受过什么（这次什么也没有）；让将军从此拒绝更小的编号。commit 才让将军接受进攻时间。"},{"en":"In each phase, two of the three generals were enough. It doesn’t matter if the third is slow or their messenger is captured.","zh":"每个阶段，三个将军里有两个就够了。第三个慢一点，或者信被截获，都不要紧。"}],"seats":["P1","A2"],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"P1":{"en":"Phase 1: ask the generals to promise your number.","zh":"第一阶段：请将军们承诺你的编号。"}}},{"do":"accept","by":"P1","reach":["A2","A3"],"say":{"P1":{"en":"Phase 2: the promises report no earlier time, so you may propose your own.","zh":"第二阶段：承诺里没有带回以前的时间，你可以提出自己的。"}}},{"do":"claim","by":"P1","say":{"P1":{"en":"A time is chosen once a majority accept it under one number. To claim that it is, show the letters that prove it.","zh":"多数将军在同一个编号下接受了某个时间，它就选定了。要声明这一点，就得拿出能作证的信。"}}},{"do":"ask","topic":"majorities"},{"do":"announce","by":"P1","say":{"P1":{"en":"So far, only you know that the time is chosen.","zh":"到现在为止，只有你知道这个时间已经选定。"}}}]},"decisions":[{"by":"P1","act":"claim"},{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"O1","text":{"en":"Send accept letters only after a majority of the generals have promised that same number.","zh":"多数将军承诺了这个编号之后，才能 commit。"}},{"cites":"G2","text":{"en":"A general writes the number down before promising it. Anything that isn’t written down is forgotten.","zh":"将军先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"chosen","text":{"en":"Consensus is reached the moment a majority of the generals have accepted the same time under the same number, even if nobody knows it yet.","zh":"多数将军接受了同一个编号和进攻时间，那一刻就达成了共识，哪怕还没有人知道。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null}', 3054254022);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 11, 'instructor:command-74', '{"type":"assignment-dropped","assignment":1}', 2750221074);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 12, 'instructor:command-75', '{"type":"locked","on":true}', 4075283987);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 13, 'instructor:command-76', '{"type":"planned","steps":[{"kind":"arrive","minutes":5},{"kind":"end","minutes":5}]}', 3167607362);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 14, 'instructor:command-77', '{"type":"stepped","step":1,"at":1767603628700}', 955076970);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 15, 'instructor:command-78', '{"type":"wall-held","scene":"code"}', 3173176458);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 16, '', '{"type":"rekeyed","student":"s1","token":"tthrrjkOs10AYsTFZFnv7c2kTAmpeiT49xxgj54G6Cc"}', 2348421864);
INSERT INTO three_armies.log VALUES ('class/AZ9FYA', 17, 's1:command-79', '{"type":"left","student":"s1"}', 20423675);
INSERT INTO three_armies.log VALUES ('room/V92V3G', 0, '', '{"type":"opened","code":"V92V3G","settings":{"armies":2,"acceptRule":"textbook","tent":"shared","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"AYf2nZS7XMkDYXxJ8aR4gvQb0--VCcq9CWlSEav4iw8"}', 3798525027);
INSERT INTO three_armies.log VALUES ('room/V92V3G', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 3770612767);
INSERT INTO three_armies.log VALUES ('room/V92V3G', 3, 'm1:command-80', '{"type":"paced","speed":2}', 3479288842);
INSERT INTO three_armies.log VALUES ('room/V92V3G', 4, 'm1:command-81', '{"type":"left","member":"m2","removed":true}', 2183447845);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 56, 'instructor:command-82', '{"type":"collecting","on":true}', 3760312955);
INSERT INTO three_armies.log VALUES ('class/QF3T43', 57, 's1:command-84', '{"type":"handed-in","key":"bbe2527146ba0522d93fef84","student":"s1","sheet":{"lessons":{"crossing":{"times":2,"best":1,"goals":2}},"mistakes":{"G1":1}}}', 2141733246);
INSERT INTO three_armies.log VALUES ('room/QSDX3E', 0, '', '{"type":"opened","code":"QSDX3E","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"G8FJRS"}
{"type":"joined","member":"m1","token":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o"}', 3568545533);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 4, '', '{"type":"enrolled","room":"QSDX3E","members":{"m2":"s1"}}', 2351774670);
INSERT INTO three_armies.log VALUES ('room/QSDX3E', 2, '', '{"type":"joined","member":"m2","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}
{"type":"sat","member":"m2","seat":"P1"}', 1556118835);
INSERT INTO three_armies.log VALUES ('room/QSDX3E', 4, 'm1:command-86', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 2514843515);
INSERT INTO three_armies.log VALUES ('room/QSDX3E', 7, 'm1:command-87', '{"type":"begun","session":"6xVb_JhKtBRs"}', 2255296816);
INSERT INTO three_armies.log VALUES ('session/6xVb_JhKtBRs', 0, '', '{"format":"three-armies.record/1","id":"6xVb_JhKtBRs","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 406255345);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 5, '', '{"type":"played","room":"QSDX3E","session":"6xVb_JhKtBRs","at":1767603631900,"scope":{"meeting":1}}', 2621993960);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 6, 'instructor:command-88', '{"type":"frozen","ask":1,"rooms":["QSDX3E"],"truths":{"QSDX3E":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"],"deduced":{"A1":{"chosen":false,"open":true,"value":null,"toldBy":[]},"A2":{"chosen":false,"open":true,"value":null,"toldBy":[]}}}},"moments":{"QSDX3E":{"session":"6xVb_JhKtBRs","seq":4}}}', 3775724601);
INSERT INTO three_armies.log VALUES ('room/QSDX3E', 8, '', '{"type":"frozen","still":false}', 2065039344);
INSERT INTO three_armies.log VALUES ('session/6xVb_JhKtBRs', 5, '', '{"seq":5,"at":100,"type":"paused"}', 995936888);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 7, 'instructor:command-89', '{"type":"closed","ask":1}', 3093223198);
INSERT INTO three_armies.log VALUES ('room/QSDX3E', 9, '', '{"type":"thawed"}', 2490678410);
INSERT INTO three_armies.log VALUES ('session/6xVb_JhKtBRs', 6, '', '{"seq":6,"at":100,"type":"resumed"}
{"seq":7,"at":100,"type":"dawn","ends":1100}', 653041957);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 0, '', '{"type":"opened","code":"RRKT8R","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}}}
{"type":"joined","member":"m1","token":"HKXzbIIK8sMSU0KHO54v-vjjI7iCnieRj0XCf3gIsjU"}', 1659552970);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 2, 'm1:command-90', '{"type":"sat","member":"m1","seat":"P1"}', 2575583095);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 3, '', '{"type":"joined","member":"m2","token":"fpvWcZIDPHDeUjj-dWWHxr_Ap-SuY-33LWsyCFOU0r8"}', 3569667401);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 4, '', '{"type":"joined","member":"m3","token":"EhuHiRmHRFVeFoJ2VfjY6jPG7cpVWvPAIhmzYtA7NaY"}', 1387031797);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 5, '', '{"type":"joined","member":"m4","token":"WBTdpRBYpv_uuTmCyU8G8rCQcGgD21xPLsuWpOB4RtE"}', 393402622);
INSERT INTO three_armies.log VALUES ('session/6xVb_JhKtBRs', 8, '', '{"seq":8,"at":1100,"type":"ended"}', 1023906579);
INSERT INTO three_armies.log VALUES ('room/QSDX3E', 10, '', '{"type":"over"}', 3511344870);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 8, '', '{"type":"shown","ask":1}', 322388150);
INSERT INTO three_armies.log VALUES ('class/G8FJRS', 9, '', '{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game 6xVb_JhKtBRs","done":false}
{"type":"marked","session":"6xVb_JhKtBRs"}', 1698428604);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 6, 'm2:command-91', '{"type":"sat","member":"m2","seat":"A1"}', 878184069);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 7, 'm3:command-92', '{"type":"sat","member":"m3","seat":"A2","program":true}', 2782876206);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 8, 'm4:command-93', '{"type":"commanded","member":"m4"}', 1422107474);
INSERT INTO three_armies.log VALUES ('room/RRKT8R', 9, 'm1:command-94', '{"type":"begun","session":"Qwwr1zbYBH8z"}', 3123184446);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"Qwwr1zbYBH8z","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":"m3","bot":false,"program":true}', 3714931132);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 4, 'm1:command-95', '{"seq":4,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":500,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare"}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}
{"seq":7,"at":500,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1000,"fate":"arrive","until":null}', 3899975672);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 8, '', '{"seq":8,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":9,"at":1000,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 4135444932);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 10, 'm2:command-96', '{"seq":10,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"prepared"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":11,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 2662230247);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 12, 'm3:command-97', '{"seq":12,"at":1200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"state":"prepared"},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","kind":"yes","re":"hpzt2x6tgen5"}}
{"seq":13,"at":1200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1700,"fate":"arrive","until":null}', 1826336087);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 14, 'm4:command-98', '{"seq":14,"at":1300,"type":"crashed","seat":"A1","due":31300}', 1801231241);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 15, 'm4:command-100', '{"seq":15,"at":1500,"type":"recovered","seat":"A1"}', 609980217);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 16, '', '{"seq":16,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 546236514);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2317482625);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 18, 'm1:command-101', '{"seq":18,"at":2100,"type":"wrote","by":"P1","notebook":{"state":"committed"}}', 1481929655);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 19, 'm1:command-102', '{"seq":19,"at":2200,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"commit"}}
{"seq":20,"at":2200,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"commit"}}
{"seq":21,"at":2200,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2700,"fate":"arrive","until":null}
{"seq":22,"at":2200,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2700,"fate":"arrive","until":null}', 2658099284);
INSERT INTO three_armies.log VALUES ('session/Qwwr1zbYBH8z', 23, 'm1:command-103', '{"seq":23,"at":2300,"type":"paused"}', 3082230638);
INSERT INTO three_armies.log VALUES ('room/6CVJPT', 0, '', '{"type":"opened","code":"6CVJPT","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"level":"coached","pace":[600,1200],"dawn":30000,"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"lesson":{"id":"one-general"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"An officer asks for your promise. Write the number in your notebook first, so that you can’t forget it. Then reply “ok”.","zh":"参谋请你承诺。先把编号记在记录本上，免得忘记，再回复 ok。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Next, the officers send their times. Check each against your promise, and write down only one that you accept.","zh":"接下来参谋会送来进攻时间。先对照你的承诺，确定接受的才记到记录本上。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"ask","topic":"promising"},{"do":"announce","by":"P2","say":{"A2":{"en":"Officer 2 has heard that two of the three generals accepted. That makes the time chosen, so officer 2 tells everyone.","zh":"参谋2得知三个将军里有两个接受了，这个时间就算选定了，于是向大家发出通告。"}}}]}}}
{"type":"joined","member":"m1","token":"icxL5Rng081413mdrjdBAlc0mDncMZUClNculk1ueZM"}', 1733482414);
INSERT INTO three_armies.log VALUES ('room/6CVJPT', 2, 'm1:command-104', '{"type":"sat","member":"m1","seat":"A2"}', 1757245003);
INSERT INTO three_armies.log VALUES ('room/6CVJPT', 3, 'm1:command-105', '{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}', 2959389296);
INSERT INTO three_armies.log VALUES ('room/6CVJPT', 8, 'm1:command-106', '{"type":"begun","session":"Jck46NWejgFZ"}', 2481055139);
INSERT INTO three_armies.log VALUES ('session/Jck46NWejgFZ', 0, '', '{"format":"three-armies.record/1","id":"Jck46NWejgFZ","armies":3,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"level":"coached","pace":[600,1200],"valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"An officer asks for your promise. Write the number in your notebook first, so that you can’t forget it. Then reply “ok”.","zh":"参谋请你承诺。先把编号记在记录本上，免得忘记，再回复 ok。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Next, the officers send their times. Check each against your promise, and write down only one that you accept.","zh":"接下来参谋会送来进攻时间。先对照你的承诺，确定接受的才记到记录本上。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"ask","topic":"promising"},{"do":"announce","by":"P2","say":{"A2":{"en":"Officer 2 has heard that two of the three generals accepted. That makes the time chosen, so officer 2 tells everyone.","zh":"参谋2得知三个将军里有两个接受了，这个时间就算选定了，于是向大家发出通告。"}}}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m1","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{"A2":{"en":"An officer asks for your promise. Write the number in your notebook first, so that you can’t forget it. Then reply “ok”.","zh":"参谋请你承诺。先把编号记在记录本上，免得忘记，再回复 ok。"}}}
{"seq":8,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":9,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":10,"at":0,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":11,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":181,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":724,"fate":"arrive","until":null}
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 2029809694);
INSERT INTO three_armies.log VALUES ('session/Jck46NWejgFZ', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 2120199780);
INSERT INTO three_armies.log VALUES ('session/Jck46NWejgFZ', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 3392607930);
INSERT INTO three_armies.log VALUES ('session/Jck46NWejgFZ', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 272138330);
INSERT INTO three_armies.log VALUES ('session/Jck46NWejgFZ', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 754552751);
INSERT INTO three_armies.log VALUES ('session/Jck46NWejgFZ', 20, 'm1:command-107', '{"seq":20,"at":3200,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":21,"at":3200,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":4038,"fate":"arrive","until":null}', 4090394141);
INSERT INTO three_armies.log VALUES ('session/Jck46NWejgFZ', 22, 'm1:command-108', '{"seq":22,"at":3300,"type":"paused"}', 2119557787);
INSERT INTO three_armies.log VALUES ('room/BQ7WHS', 0, '', '{"type":"opened","code":"BQ7WHS","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"night":300000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"mission":1}}
{"type":"joined","member":"m1","token":"v-AEhOVWS05mo4H6VHWX4d5gwyqW4Y2VeAJWr7JfPlM"}', 1649386563);
INSERT INTO three_armies.log VALUES ('room/BQ7WHS', 2, 'm1:command-109', '{"type":"sat","member":"m1","seat":"P1"}', 1310003455);
INSERT INTO three_armies.log VALUES ('room/BQ7WHS', 3, 'm1:command-110', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 4037203513);
INSERT INTO three_armies.log VALUES ('room/BQ7WHS', 6, 'm1:command-111', '{"type":"begun","session":"B7EAD_CVrEpV"}', 2601092847);
INSERT INTO three_armies.log VALUES ('session/B7EAD_CVrEpV', 0, '', '{"format":"three-armies.record/1","id":"B7EAD_CVrEpV","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"mission":1,"seed":"the-same-seed-for-every-game-000","night":{"at":300000,"within":1000}}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 3905765971);
INSERT INTO three_armies.log VALUES ('session/B7EAD_CVrEpV', 5, 'm1:command-112', '{"seq":5,"at":200,"type":"dawn","ends":700}', 3293043554);
INSERT INTO three_armies.log VALUES ('session/B7EAD_CVrEpV', 6, '', '{"seq":6,"at":700,"type":"ended"}', 3481947850);
INSERT INTO three_armies.log VALUES ('room/BQ7WHS', 7, '', '{"type":"over"}', 3483765072);
INSERT INTO three_armies.log VALUES ('room/BQ7WHS', 8, 'm1:command-113', '{"type":"lingered"}', 34950393);
INSERT INTO three_armies.log VALUES ('class/6SS892', 0, '', '{"type":"opened","code":"6SS892","link":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":3},{"kind":"brief","minutes":3},{"kind":"warm-up","minutes":3},{"kind":"play","minutes":3},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":3}]}', 2746244477);
INSERT INTO three_armies.log VALUES ('class/6SS892', 2, '', '{"type":"passphrase-set","passphrase":"9XByOdlxO74nOTPrTxNe1w.ZjXE0ToCbcbPSPG8IqX0YYas7ECdw59fVRX5AwHeBBM"}', 3640541874);
INSERT INTO three_armies.log VALUES ('class/6SS892', 4, '', '{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 2804644044);
INSERT INTO three_armies.log VALUES ('class/6SS892', 5, 'instructor:command-114', '{"type":"stepped","step":1,"at":1767603641900}', 3671820646);
INSERT INTO three_armies.log VALUES ('class/6SS892', 6, 'instructor:command-115', '{"type":"slide-shown","slide":2}', 3239382080);
INSERT INTO three_armies.log VALUES ('class/6SS892', 7, 'instructor:command-116', '{"type":"stepped","step":2,"at":1767603642100}', 934296467);
INSERT INTO three_armies.log VALUES ('class/6SS892', 8, 's1:command-117', '{"type":"warmed-up","student":"s1","moves":["s10","d11","d12","s20","d21","d22"]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"warm-up","done":true}', 1891274283);
INSERT INTO three_armies.log VALUES ('class/6SS892', 10, 'instructor:command-118', '{"type":"solution-shown","student":"s1"}', 2414727678);
INSERT INTO three_armies.log VALUES ('class/6SS892', 11, 'instructor:command-119', '{"type":"roomed","room":"33VTY7"}
{"type":"placed","student":"s1","place":{"room":"33VTY7","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"33VTY7","seat":"P2","role":"player"}}', 520589774);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 0, '', '{"type":"opened","code":"33VTY7","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00"],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"6SS892"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1361252659);
INSERT INTO three_armies.log VALUES ('class/6SS892', 14, '', '{"type":"enrolled","room":"33VTY7","members":{"m2":"s1","m3":"s2"}}', 1118781801);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 722712871);
INSERT INTO three_armies.log VALUES ('class/6SS892', 15, 'instructor:command-120', '{"type":"placed","student":"s1","place":null}', 3393384291);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 6, '', '{"type":"left","member":"m2"}', 2702035760);
INSERT INTO three_armies.log VALUES ('class/6SS892', 16, 'instructor:command-121', '{"type":"placed","student":"s2","place":{"room":"33VTY7","seat":"A1","role":"player"}}', 1095278436);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 7, '', '{"type":"stood","member":"m3"}
{"type":"sat","member":"m3","seat":"A1"}', 3735346055);
INSERT INTO three_armies.log VALUES ('class/6SS892', 17, 'instructor:command-122', '{"type":"placed","student":"s1","place":{"room":"33VTY7","seat":"P1","role":"player"}}', 3531108415);
INSERT INTO three_armies.log VALUES ('class/6SS892', 18, '', '{"type":"enrolled","room":"33VTY7","members":{"m4":"s1"}}', 2026726514);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 9, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 2866111835);
INSERT INTO three_armies.log VALUES ('class/6SS892', 19, 'instructor:command-123', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"warm-up","done":false}
{"type":"stepped","step":3,"at":1767603642900}', 1517418580);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 11, 'm1:round-1-fill m1:round-1-start', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"bUZfhgwD1fYV"}', 3255750753);
INSERT INTO three_armies.log VALUES ('session/bUZfhgwD1fYV', 0, '', '{"format":"three-armies.record/1","id":"bUZfhgwD1fYV","armies":2,"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00"},"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2623335065);
INSERT INTO three_armies.log VALUES ('class/6SS892', 21, '', '{"type":"played","room":"33VTY7","session":"bUZfhgwD1fYV","at":1767603642900,"scope":{"meeting":1}}', 718138856);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 14, 'm4:command-124', '{"type":"aided","member":"m4","aid":{"type":"stopped","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"}},"seq":4}', 3792840265);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 15, 'm4:command-125', '{"type":"aided","member":"m4","aid":{"type":"helped","re":null},"seq":4}', 1389037289);
INSERT INTO three_armies.log VALUES ('session/bUZfhgwD1fYV', 5, 'm4:command-126', '{"seq":5,"at":500,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":500,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1000,"fate":"arrive","until":null}', 3068100940);
INSERT INTO three_armies.log VALUES ('session/bUZfhgwD1fYV', 7, '', '{"seq":7,"at":1000,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1130352223);
INSERT INTO three_armies.log VALUES ('session/bUZfhgwD1fYV', 8, 'm3:command-127', '{"seq":8,"at":1100,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1100,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1600,"fate":"arrive","until":null}', 1620225353);
INSERT INTO three_armies.log VALUES ('session/bUZfhgwD1fYV', 10, '', '{"seq":10,"at":1600,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1737160098);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 16, '', '{"type":"over"}', 890134272);
INSERT INTO three_armies.log VALUES ('session/bUZfhgwD1fYV', 11, '', '{"seq":11,"at":1700,"type":"ended"}', 2856856338);
INSERT INTO three_armies.log VALUES ('class/6SS892', 22, '', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"majorities","right":false,"helped":false,"source":{"kind":"move","session":"bUZfhgwD1fYV","seq":4,"seat":"P1","decision":"move 0","command":{"type":"accept","to":["A1"],"n":1,"value":"06:00"},"rule":"O1","stopped":true}}]}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"unreliable","right":false,"helped":false,"source":{"kind":"move","session":"bUZfhgwD1fYV","seq":8,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":"G2","stopped":false,"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"game bUZfhgwD1fYV","done":true}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"game bUZfhgwD1fYV","done":true}
{"type":"marked","session":"bUZfhgwD1fYV"}', 1273971964);
INSERT INTO three_armies.log VALUES ('class/6SS892', 27, 'instructor:command-128', '{"type":"stepped","step":4,"at":1767603644600}
{"type":"discussion-opened","question":{"concept":"majorities","prompt":{"form":"promises-needed","n":1},"position":{"armies":2,"seat":"P1","letters":[],"votes":null,"notebook":null},"options":[{"id":"count-1","kind":"count","count":1},{"id":"count-0","kind":"count","count":0},{"id":"count-2","kind":"count","count":2}],"key":"count-2","explanation":{"reason":{"code":"promises","n":1,"generals":[]},"misconceptions":{"count-0":"minority-is-enough","count-1":"minority-is-enough"},"witnesses":null}},"origin":{"session":"bUZfhgwD1fYV","seq":4,"at":0,"seat":"P1","what":"stopped","rule":"O1","students":["s1"],"similar":false}}', 3360740644);
INSERT INTO three_armies.log VALUES ('class/6SS892', 29, 's1:command-129', '{"type":"discussion-voted","student":"s1","option":"count-1"}', 175254829);
INSERT INTO three_armies.log VALUES ('class/6SS892', 30, 's2:command-130', '{"type":"discussion-voted","student":"s2","option":"count-0"}', 3964827278);
INSERT INTO three_armies.log VALUES ('class/6SS892', 31, 'instructor:command-131', '{"type":"discussion-advanced","stage":"talk"}', 3492455048);
INSERT INTO three_armies.log VALUES ('class/6SS892', 32, 'instructor:command-132', '{"type":"discussion-advanced","stage":"second-vote"}', 2966079666);
INSERT INTO three_armies.log VALUES ('class/6SS892', 33, 's2:command-133', '{"type":"discussion-voted","student":"s2","option":"count-1"}', 3251740659);
INSERT INTO three_armies.log VALUES ('class/6SS892', 34, 'instructor:command-134', '{"type":"discussion-advanced","stage":"revealed"}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"vote 1","done":false}
{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"vote 1","done":true}
{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"majorities","right":false,"helped":false,"misconception":"minority-is-enough","source":{"kind":"vote","discussion":1,"option":"count-0"}}]}', 2245371740);
INSERT INTO three_armies.log VALUES ('class/6SS892', 38, 'instructor:command-135', '{"type":"discussion-opened","question":{"concept":"promising","prompt":{"form":"answer-prepare"},"position":{"armies":2,"seat":"A1","letters":[{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}],"votes":[],"notebook":{"promised":0,"accepted":null}},"options":[{"id":"reject-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":1,"accepted":null}},{"id":"reject-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"reject","promised":0},"notebook":{"promised":0,"accepted":null}},{"id":"promise-1-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":1,"accepted":null}},{"id":"promise-0-nothing","kind":"move","reply":{"id":"reply","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null},"notebook":{"promised":0,"accepted":null}}],"key":"promise-1-nothing","explanation":{"reason":{"code":"higher","n":1,"promised":0},"misconceptions":{"promise-0-nothing":"memory-is-enough","reject-0-nothing":"promise-is-final","reject-1-nothing":"promise-is-final"},"witnesses":null}},"origin":{"session":"bUZfhgwD1fYV","seq":7,"at":1000,"seat":"A1","what":"broken","rule":"G2","students":["s2"],"similar":false}}', 1301692622);
INSERT INTO three_armies.log VALUES ('class/6SS892', 39, 'instructor:command-136', '{"type":"stepped","step":5,"at":1767603647100}', 2975802426);
INSERT INTO three_armies.log VALUES ('class/6SS892', 40, 's1:command-137', '{"type":"posed","quiz":"ticket-1-s1","concept":"promising","seed":"944776e297a7689b7878"}', 3983712860);
INSERT INTO three_armies.log VALUES ('class/6SS892', 41, 's1:command-138', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"promising","right":false,"helped":false,"misconception":"memory-is-enough","source":{"kind":"question","topic":"promising","seed":"944776e297a7689b7878","option":"promise-5-3-06:00"}}]}
{"type":"participated","scope":{"meeting":1},"who":["s1"],"activity":"ticket","done":true}', 3309103349);
INSERT INTO three_armies.log VALUES ('class/6SS892', 43, 's1:command-139', '{"type":"posed","quiz":"ticket-1-s1","concept":"reporting","seed":"6e36fdf4e9f8e312bc1c"}', 52611792);
INSERT INTO three_armies.log VALUES ('class/6SS892', 44, 's1:command-140', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"reporting","right":true,"helped":false,"source":{"kind":"question","topic":"reporting","seed":"6e36fdf4e9f8e312bc1c","option":"report-4-04:00"}}]}', 1829900649);
INSERT INTO three_armies.log VALUES ('class/6SS892', 45, 's1:command-141', '{"type":"posed","quiz":"ticket-1-s1","concept":"accepting","seed":"3155b901705a4227e5fa"}', 3474254724);
INSERT INTO three_armies.log VALUES ('class/6SS892', 46, 's1:command-142', '{"type":"observed","scope":{"meeting":1},"who":"s1","evidence":[{"concept":"accepting","right":false,"helped":false,"misconception":"lower-may-be-accepted","source":{"kind":"question","topic":"accepting","seed":"3155b901705a4227e5fa","option":"accepted-5-2-07:00"}}]}', 2048709550);
INSERT INTO three_armies.log VALUES ('class/6SS892', 47, 's2:command-143', '{"type":"posed","quiz":"ticket-1-s2","concept":"choosing","seed":"95ec31cd7db35012cfed"}', 4209861025);
INSERT INTO three_armies.log VALUES ('class/6SS892', 48, 's2:command-144', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"choosing","right":false,"helped":false,"misconception":"majority-is-not-enough","source":{"kind":"question","topic":"choosing","seed":"95ec31cd7db35012cfed","option":"no-time"}}]}
{"type":"participated","scope":{"meeting":1},"who":["s2"],"activity":"ticket","done":true}', 1896740414);
INSERT INTO three_armies.log VALUES ('class/6SS892', 50, 's2:command-145', '{"type":"posed","quiz":"ticket-1-s2","concept":"accepting","seed":"1c9fd29eab0726ed232e"}', 1863567589);
INSERT INTO three_armies.log VALUES ('class/6SS892', 51, 's2:command-146', '{"type":"observed","scope":{"meeting":1},"who":"s2","evidence":[{"concept":"accepting","right":true,"helped":false,"source":{"kind":"question","topic":"accepting","seed":"1c9fd29eab0726ed232e","option":"reject-4-1-08:00"}}]}', 890971071);
INSERT INTO three_armies.log VALUES ('class/6SS892', 52, 'instructor:command-147', '{"type":"participated","scope":{"meeting":1},"who":["s1","s2"],"activity":"ticket","done":false}
{"type":"stepped","step":6,"at":1767603648700}', 1905122481);
INSERT INTO three_armies.log VALUES ('class/6SS892', 54, 'instructor:command-148', '{"type":"meeting-ended","meeting":1,"marks":{"s1":{"participation":100,"understanding":0},"s2":{"participation":75,"understanding":0}},"steps":[{"kind":"arrive","minutes":1},{"kind":"warm-up","minutes":2},{"kind":"missions","minutes":10},{"kind":"discuss","minutes":3},{"kind":"ticket","minutes":3},{"kind":"end","minutes":1}]}
{"type":"arrived","student":"s1","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"arrived","student":"s2","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}', 4045798835);
INSERT INTO three_armies.log VALUES ('room/33VTY7', 17, '', '{"type":"left","member":"m3"}
{"type":"left","member":"m4"}
{"type":"rekeyed","member":"m1","token":""}', 1700881639);
INSERT INTO three_armies.log VALUES ('class/6SS892', 57, 'instructor:command-149', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":3,"level":"coached","pace":[3000,7000],"dawn":60000,"valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]}},"leftovers":"bots"}}
{"type":"planned","steps":[{"kind":"arrive","minutes":null},{"kind":"play","minutes":null},{"kind":"end","minutes":null}]}', 1057776584);
INSERT INTO three_armies.log VALUES ('class/6SS892', 59, 'instructor:command-150', '{"type":"settled","settings":{"room":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"leftovers":"bots"}}', 670084454);
INSERT INTO three_armies.log VALUES ('class/6SS892', 60, 'instructor:command-151', '{"type":"roomed","room":"ERM4M4"}
{"type":"placed","student":"s1","place":{"room":"ERM4M4","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"ERM4M4","seat":"A1","role":"player"}}', 1586712247);
INSERT INTO three_armies.log VALUES ('room/ERM4M4', 0, '', '{"type":"opened","code":"ERM4M4","settings":{"protocol":"two-phase-commit","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"dawn":1000,"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]}},"class":"6SS892"}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1425276159);
INSERT INTO three_armies.log VALUES ('class/6SS892', 63, '', '{"type":"enrolled","room":"ERM4M4","members":{"m2":"s1","m3":"s2"}}', 3887248663);
INSERT INTO three_armies.log VALUES ('class/6SS892', 83, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"1bd87b5531b4ef543aa8"}', 3511440988);
INSERT INTO three_armies.log VALUES ('room/ERM4M4', 2, '', '{"type":"joined","member":"m2","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"joined","member":"m3","token":"ee6aCLcJIbUwVl0pb7J8PTqObN3Mh1ojWg3_gSTWmnE"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"A1"}', 3702425121);
INSERT INTO three_armies.log VALUES ('class/6SS892', 64, 'instructor:command-152', '{"type":"placed","student":"s1","place":null}', 2600293773);
INSERT INTO three_armies.log VALUES ('room/ERM4M4', 6, '', '{"type":"left","member":"m2"}', 2777026288);
INSERT INTO three_armies.log VALUES ('class/6SS892', 65, 'instructor:command-153', '{"type":"placed","student":"s2","place":{"room":"ERM4M4","seat":"A1","role":"player"}}', 452482257);
INSERT INTO three_armies.log VALUES ('class/6SS892', 66, 'instructor:command-154', '{"type":"placed","student":"s1","place":{"room":"ERM4M4","seat":"P1","role":"player"}}', 4221582002);
INSERT INTO three_armies.log VALUES ('class/6SS892', 67, '', '{"type":"enrolled","room":"ERM4M4","members":{"m4":"s1"}}', 1475408463);
INSERT INTO three_armies.log VALUES ('room/ERM4M4', 7, '', '{"type":"joined","member":"m4","token":"_iYAr8EfFuyt1ndIcQ3m87qS_92Z40V8muAiuLeq_cQ"}
{"type":"sat","member":"m4","seat":"P1"}', 3209246298);
INSERT INTO three_armies.log VALUES ('class/6SS892', 68, 'instructor:command-155', '{"type":"stepped","step":1,"at":1767603649800}', 334676745);
INSERT INTO three_armies.log VALUES ('room/ERM4M4', 9, 'm1:round-2-fill m1:round-2-start', '{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"kshek7AyxQ-h"}', 2311545440);
INSERT INTO three_armies.log VALUES ('session/kshek7AyxQ-h', 0, '', '{"format":"three-armies.record/2","protocol":"two-phase-commit","id":"kshek7AyxQ-h","armies":2,"ready":[true,true],"level":"coached","pace":[60000,60000],"valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m4","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":3,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2231837730);
INSERT INTO three_armies.log VALUES ('class/6SS892', 69, '', '{"type":"played","room":"ERM4M4","session":"kshek7AyxQ-h","at":1767603649800,"scope":{"meeting":2}}', 565394233);
INSERT INTO three_armies.log VALUES ('session/kshek7AyxQ-h', 4, 'm4:command-156', '{"seq":4,"at":300,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}
{"seq":5,"at":300,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":800,"fate":"arrive","until":null}', 1980966570);
INSERT INTO three_armies.log VALUES ('session/kshek7AyxQ-h', 6, '', '{"seq":6,"at":800,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 989903830);
INSERT INTO three_armies.log VALUES ('session/kshek7AyxQ-h', 7, 'm3:command-157', '{"seq":7,"at":900,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"state":"working"},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","kind":"yes","re":"hpxwtbpv812a"}}
{"seq":8,"at":900,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1400,"fate":"arrive","until":null}', 1368224507);
INSERT INTO three_armies.log VALUES ('class/6SS892', 70, 'instructor:command-158', '{"type":"stepped","step":2,"at":1767603650800}', 2589488290);
INSERT INTO three_armies.log VALUES ('session/kshek7AyxQ-h', 9, '', '{"seq":9,"at":1000,"type":"dawn","ends":2000}', 3085245492);
INSERT INTO three_armies.log VALUES ('session/kshek7AyxQ-h', 10, '', '{"seq":10,"at":1400,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 3885206655);
INSERT INTO three_armies.log VALUES ('session/kshek7AyxQ-h', 11, '', '{"seq":11,"at":2000,"type":"ended"}', 3353331988);
INSERT INTO three_armies.log VALUES ('room/ERM4M4', 11, '', '{"type":"over"}', 3627345333);
INSERT INTO three_armies.log VALUES ('class/6SS892', 71, '', '{"type":"observed","scope":{"meeting":2},"who":"s2","evidence":[{"concept":"recovery","right":false,"helped":false,"source":{"kind":"move","session":"kshek7AyxQ-h","seq":7,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"state":"working"},"reply":{"kind":"yes"}},"rule":"T6","stopped":false,"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare"}}}]}
{"type":"participated","scope":{"meeting":2},"who":["s1"],"activity":"game kshek7AyxQ-h","done":true}
{"type":"participated","scope":{"meeting":2},"who":["s2"],"activity":"game kshek7AyxQ-h","done":true}
{"type":"marked","session":"kshek7AyxQ-h"}', 3162610543);
INSERT INTO three_armies.log VALUES ('class/6SS892', 75, 'instructor:command-159', '{"type":"graded-by","mark":"participation"}', 4195684994);
INSERT INTO three_armies.log VALUES ('class/6SS892', 76, 'instructor:command-160', '{"type":"assigned","assignment":1,"task":{"kind":"questions","concepts":["choosing"],"count":2},"title":null,"until":null}', 4095670766);
INSERT INTO three_armies.log VALUES ('class/6SS892', 77, 'instructor:command-161', '{"type":"assigned","assignment":2,"task":{"kind":"puzzles","puzzles":["no-report","one-reply"]},"title":null,"until":null}', 822428294);
INSERT INTO three_armies.log VALUES ('class/6SS892', 78, 'instructor:command-162', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}}}', 480952118);
INSERT INTO three_armies.log VALUES ('class/6SS892', 79, 'instructor:command-163', '{"type":"assigned","assignment":3,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"format":"three-armies.lesson/2","id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"seats":["A1"],"routine":"by-hand","night":null,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":true,"title":null,"until":null}', 848187885);
INSERT INTO three_armies.log VALUES ('class/6SS892', 80, 'instructor:command-164', '{"type":"assigned","assignment":4,"lesson":{"format":"three-armies.lesson/2","armies":3,"level":"coached","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"night":null,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"routine":"by-hand","id":"one-general","title":{"en":"One general","zh":"一个将军"},"minutes":3,"idea":{"en":"A general’s “ok” is a promise to reject every lower number.","zh":"将军回了 ok，就是承诺：从此拒绝更小的编号。"},"before":[{"en":"Now play by the rules yourself. You are general 2.","zh":"现在轮到你亲手执行规则。你是将军2。"},{"en":"You see only your own notebook and the letters that reach you.","zh":"你只看得到自己的记录本，和送到你手里的信。"},{"en":"A “prepare” letter brings a number. Answering “ok” is a promise to reject lower numbers.","zh":"prepare 信送来一个编号。你回 ok 就是承诺：从此拒绝更小的编号。"}],"after":[{"en":"You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.","zh":"你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。"},{"en":"Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.","zh":"参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。"}],"seats":["A2"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"An officer asks for your promise. Write the number in your notebook first, so that you can’t forget it. Then reply “ok”.","zh":"参谋请你承诺。先把编号记在记录本上，免得忘记，再回复 ok。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Next, the officers send their times. Check each against your promise, and write down only one that you accept.","zh":"接下来参谋会送来进攻时间。先对照你的承诺，确定接受的才记到记录本上。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"ask","topic":"promising"},{"do":"announce","by":"P2","say":{"A2":{"en":"Officer 2 has heard that two of the three generals accepted. That makes the time chosen, so officer 2 tells everyone.","zh":"参谋2得知三个将军里有两个接受了，这个时间就算选定了，于是向大家发出通告。"}}}]},"decisions":[{"by":"A2","act":"answer-accept"}],"goals":[{"kind":"consensus"},{"kind":"clean"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"duty","text":{"en":"An “ok” is a promise. It rules out lower numbers, but not higher ones.","zh":"ok 是承诺：它拒绝更小的编号，不拒绝更大的。"}},{"cites":"G2","text":{"en":"Write the number down before you promise it. Anything you don’t write down, you forget.","zh":"先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"G3","text":{"en":"A general who has promised number 2 accepts nothing new under number 1.","zh":"承诺了编号 2，就不再接受编号 1 的新提议。"}}],"expect":{"outcome":["consensus"]}},"own":false,"title":null,"until":null}', 419934815);
INSERT INTO three_armies.log VALUES ('class/6SS892', 81, '', '{"type":"worksheet-begun","assignment":1,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767603653000}', 1454534399);
INSERT INTO three_armies.log VALUES ('class/6SS892', 82, '', '{"type":"worksheet-begun","assignment":2,"person":"p1","token":"t2yfWpm14MxtO6P-whmIek7wNTpErBBFQ6Zp2wiBPf0","at":1767603653100}', 3848756627);
INSERT INTO three_armies.log VALUES ('class/6SS892', 84, '', '{"type":"observed","scope":{"assignment":1},"who":"p1","evidence":[{"concept":"choosing","right":true,"helped":false,"source":{"kind":"question","topic":"choosing","seed":"1bd87b5531b4ef543aa8","option":"time-04:00"}}]}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":1},"who":["p1"],"activity":"homework end","done":false}', 104843390);
INSERT INTO three_armies.log VALUES ('class/6SS892', 87, '', '{"type":"posed","quiz":"homework-1-p1","concept":"choosing","seed":"6e871e359140a5cc79d0"}', 1430997135);
INSERT INTO three_armies.log VALUES ('class/6SS892', 88, '', '{"type":"solved","assignment":2,"person":"p1","puzzle":"no-report"}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":2},"who":["p1"],"activity":"homework end","done":false}', 407863102);
INSERT INTO three_armies.log VALUES ('class/6SS892', 91, '', '{"type":"attempted","assignment":3,"person":"p1","role":"A1","at":1767603653600,"token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs","room":"8883PB"}', 2437652760);
INSERT INTO three_armies.log VALUES ('room/8883PB', 0, '', '{"type":"opened","code":"8883PB","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"6SS892","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 632449711);
INSERT INTO three_armies.log VALUES ('class/6SS892', 92, '', '{"type":"enrolled","room":"8883PB","members":{"m2":"p1"}}', 3982097677);
INSERT INTO three_armies.log VALUES ('room/8883PB', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"8SW_Tc2SenZsoCB4llWaW2KOjsN-Gyjkw0LvKcHUrIs"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"03T8466_vOy-"}', 1928525909);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 0, '', '{"format":"three-armies.record/1","id":"03T8466_vOy-","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 1835438988);
INSERT INTO three_armies.log VALUES ('class/6SS892', 93, '', '{"type":"played","room":"8883PB","session":"03T8466_vOy-","at":1767603653600,"lesson":"first-scene","scope":{"assignment":3}}', 1598149296);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 3710339832);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3049170754);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 1391491848);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 15, 'm2:command-165', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 586132852);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 1617517579);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 20, 'm2:command-166', '{"seq":20,"at":2300,"type":"chose","seat":"A1","step":1,"option":"yes"}
{"seq":21,"at":2300,"type":"stepped","step":2,"say":{}}
{"seq":22,"at":2300,"type":"crashed","seat":"A2"}
{"seq":23,"at":2300,"type":"stepped","step":3,"say":{}}
{"seq":24,"at":2300,"type":"recovered","seat":"A2"}
{"seq":25,"at":2300,"type":"stepped","step":4,"say":{}}
{"seq":26,"at":2300,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":27,"at":2300,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":28,"at":2300,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2800,"fate":"arrive","until":null}
{"seq":29,"at":2300,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 1792147192);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 30, '', '{"seq":30,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}
{"seq":31,"at":2400,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":32,"at":2400,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":2500,"fate":"arrive","until":null}', 3089888300);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 33, '', '{"seq":33,"at":2500,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 3059607005);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 34, '', '{"seq":34,"at":2800,"type":"delivered","letter":"64a26f4ayfg0","copy":1}', 4184295292);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 35, 'm2:command-167', '{"seq":35,"at":3400,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":36,"at":3400,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3900,"fate":"arrive","until":null}', 1113264467);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 37, '', '{"seq":37,"at":3900,"type":"delivered","letter":"7ahfmx78sap8","copy":1}
{"seq":38,"at":3900,"type":"stepped","step":5,"say":{}}
{"seq":39,"at":3900,"type":"cued","seat":"A1","cue":{"step":5,"task":"ask","topic":"is-chosen"}}', 102647783);
INSERT INTO three_armies.log VALUES ('session/03T8466_vOy-', 40, 'm2:command-168', '{"seq":40,"at":4500,"type":"chose","seat":"A1","step":5,"option":"cannot-tell"}
{"seq":41,"at":4500,"type":"ended"}', 2927662522);
INSERT INTO three_armies.log VALUES ('room/8883PB', 8, '', '{"type":"over"}', 3729114554);
INSERT INTO three_armies.log VALUES ('class/6SS892', 94, '', '{"type":"scored","room":"8883PB","result":{"lasted":4500,"outcome":"consensus","goals":[true,true,false],"broken":[],"answers":["right","wrong"],"acted":true,"ended":1767603658100}}', 3823758336);
INSERT INTO three_armies.log VALUES ('class/6SS892', 95, '', '{"type":"observed","scope":{"assignment":3},"who":"p1","evidence":[{"concept":"promising","right":true,"helped":false,"source":{"kind":"move","session":"03T8466_vOy-","seq":15,"seat":"A1","decision":"answer hpxwtbpv812a","command":{"type":"answer","re":"hpxwtbpv812a","entry":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}},"rule":null,"stopped":false,"letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"03T8466_vOy- 1","option":null}},{"concept":"knowing","right":true,"helped":false,"source":{"kind":"question","topic":"is-open","seed":"03T8466_vOy- 1","option":"yes"}},{"concept":"accepting","right":true,"helped":false,"source":{"kind":"move","session":"03T8466_vOy-","seq":35,"seat":"A1","decision":"answer 64a26f4ayfg0","command":{"type":"answer","re":"64a26f4ayfg0","entry":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}},"rule":null,"stopped":false,"letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"03T8466_vOy- 5","option":null}},{"concept":"knowing","right":false,"helped":false,"source":{"kind":"question","topic":"is-chosen","seed":"03T8466_vOy- 5","option":"cannot-tell"}}]}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework","done":true}
{"type":"participated","scope":{"assignment":3},"who":["p1"],"activity":"homework end","done":true}
{"type":"marked","session":"03T8466_vOy-"}', 1442091841);
INSERT INTO three_armies.log VALUES ('class/6SS892', 99, '', '{"type":"attempted","assignment":3,"person":"p2","role":"A1","at":1767603659700,"token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI","room":"3RWNPB"}', 1609606567);
INSERT INTO three_armies.log VALUES ('room/3RWNPB', 0, '', '{"type":"opened","code":"3RWNPB","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000,"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"lesson":{"id":"first-scene","title":{"en":"A first scene","zh":"第一幕"},"idea":{"en":"The notebook survives a raid.","zh":"遭到突袭后，记录本还在。"},"minutes":3,"before":[{"en":"Officer 1 is about to write.","zh":"参谋1就要来信了。"}],"after":[{"en":"Both generals accepted 06:00.","zh":"两位将军都接受了 06:00。"}],"armies":2,"level":"exam","decisions":[{"by":"A1","act":"answer-prepare"}],"goals":[{"kind":"consensus"},{"kind":"decide"},{"kind":"answer"}],"cards":[{"cites":"quorum","text":{"en":"Two majorities overlap.","zh":"两个多数派必有交集。"}}],"acceptRule":"textbook","tent":"separate","routine":"by-hand"}},"class":"6SS892","attempt":3}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1624793674);
INSERT INTO three_armies.log VALUES ('class/6SS892', 100, '', '{"type":"enrolled","room":"3RWNPB","members":{"m2":"p2"}}', 3534175726);
INSERT INTO three_armies.log VALUES ('room/3RWNPB', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"ZBmoq6s13pVu-EjKkNAg3otct1epIfgldeEsxogyCKI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"UKPkP8mbBb9r"}', 2514746337);
INSERT INTO three_armies.log VALUES ('session/UKPkP8mbBb9r', 0, '', '{"format":"three-armies.record/1","id":"UKPkP8mbBb9r","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":{"P1":"06:00","P2":"07:00"},"pace":[60000,60000],"scene":{"officers":["P1"],"steps":[{"do":"prepare","by":"P1","say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}},{"do":"ask","topic":"is-open"},{"do":"raid","on":"A2"},{"do":"recover","on":"A2"},{"do":"accept","by":"P1"},{"do":"ask","topic":"is-chosen"}]},"seed":"the-same-seed-for-every-game-000","lesson":"first-scene"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":5,"at":0,"type":"stepped","step":0,"say":{"A1":{"en":"A letter is coming.","zh":"有信来了。"}}}
{"seq":6,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":7,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":8,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}
{"seq":9,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":100,"fate":"arrive","until":null}', 2540403255);
INSERT INTO three_armies.log VALUES ('class/6SS892', 101, '', '{"type":"played","room":"3RWNPB","session":"UKPkP8mbBb9r","at":1767603659700,"lesson":"first-scene","scope":{"assignment":3}}', 3669524509);
INSERT INTO three_armies.log VALUES ('session/UKPkP8mbBb9r', 10, '', '{"seq":10,"at":100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}
{"seq":11,"at":100,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":12,"at":100,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":200,"fate":"arrive","until":null}', 2263087631);
INSERT INTO three_armies.log VALUES ('session/UKPkP8mbBb9r', 13, '', '{"seq":13,"at":200,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 3922974472);
INSERT INTO three_armies.log VALUES ('session/UKPkP8mbBb9r', 14, '', '{"seq":14,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 245173058);
INSERT INTO three_armies.log VALUES ('session/UKPkP8mbBb9r', 15, 'm2:command-169', '{"seq":15,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":16,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 2082148512);
INSERT INTO three_armies.log VALUES ('session/UKPkP8mbBb9r', 17, '', '{"seq":17,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}
{"seq":18,"at":1700,"type":"stepped","step":1,"say":{}}
{"seq":19,"at":1700,"type":"cued","seat":"A1","cue":{"step":1,"task":"ask","topic":"is-open"}}', 4037511814);
INSERT INTO three_armies.log VALUES ('class/6SS892', 102, '', '{"type":"attempted","assignment":4,"person":"p1","role":"A2","at":1767603662100,"token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms","room":"C57N4B"}', 2601686503);
INSERT INTO three_armies.log VALUES ('room/C57N4B', 0, '', '{"type":"opened","code":"C57N4B","settings":{"armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"dawn":30000,"acceptRule":"textbook","tent":"separate","wishes":["06:00","07:00","08:00"],"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"An officer asks for your promise. Write the number in your notebook first, so that you can’t forget it. Then reply “ok”.","zh":"参谋请你承诺。先把编号记在记录本上，免得忘记，再回复 ok。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Next, the officers send their times. Check each against your promise, and write down only one that you accept.","zh":"接下来参谋会送来进攻时间。先对照你的承诺，确定接受的才记到记录本上。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"ask","topic":"promising"},{"do":"announce","by":"P2","say":{"A2":{"en":"Officer 2 has heard that two of the three generals accepted. That makes the time chosen, so officer 2 tells everyone.","zh":"参谋2得知三个将军里有两个接受了，这个时间就算选定了，于是向大家发出通告。"}}}]},"lesson":{"id":"one-general"}},"class":"6SS892","attempt":4}
{"type":"joined","member":"m1","token":"TUjic4EHBzVfGo0nmEYNryzOLVGmwJ9JylkoHPxjQ_8"}', 1380371883);
INSERT INTO three_armies.log VALUES ('class/6SS892', 103, '', '{"type":"enrolled","room":"C57N4B","members":{"m2":"p1"}}', 2777561874);
INSERT INTO three_armies.log VALUES ('room/C57N4B', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"1S3iEPnCGaPov6Yq70FPKwaVYavWlpd8j0VjjYb7gms"}
{"type":"sat","member":"m2","seat":"A2"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"P3","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A3","bot":true}
{"type":"begun","session":"2Yh_-CnHNk2S"}', 137147033);
INSERT INTO three_armies.log VALUES ('session/2Yh_-CnHNk2S', 0, '', '{"format":"three-armies.record/1","id":"2Yh_-CnHNk2S","armies":3,"level":"exam","valley":{"walk":[700,1000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"pace":[600,1200],"acceptRule":"textbook","tent":"separate","wishes":{"P1":"06:00","P2":"07:00","P3":"08:00"},"scene":{"officers":["P1","P2"],"steps":[{"do":"prepare","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"An officer asks for your promise. Write the number in your notebook first, so that you can’t forget it. Then reply “ok”.","zh":"参谋请你承诺。先把编号记在记录本上，免得忘记，再回复 ok。"}}},{"do":"prepare","by":"P2","reach":["A2","A3"],"say":{"A2":{"en":"Another officer is writing. You may always promise a higher number.","zh":"另一个参谋也来信了。更大的编号总是可以承诺的。"}}},{"do":"accept","by":"P1","reach":["A1","A2"],"say":{"A2":{"en":"Next, the officers send their times. Check each against your promise, and write down only one that you accept.","zh":"接下来参谋会送来进攻时间。先对照你的承诺，确定接受的才记到记录本上。"}}},{"do":"accept","by":"P2","reach":["A2","A3"]},{"do":"ask","topic":"promising"},{"do":"announce","by":"P2","say":{"A2":{"en":"Officer 2 has heard that two of the three generals accepted. That makes the time chosen, so officer 2 tells everyone.","zh":"参谋2得知三个将军里有两个接受了，这个时间就算选定了，于是向大家发出通告。"}}}]},"seed":"the-same-seed-for-every-game-000","lesson":"one-general"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"P3","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":5,"at":0,"type":"seated","seat":"A2","player":"m2","bot":false}
{"seq":6,"at":0,"type":"seated","seat":"A3","player":null,"bot":true}
{"seq":7,"at":0,"type":"stepped","step":0,"say":{"A2":{"en":"An officer asks for your promise. Write the number in your notebook first, so that you can’t forget it. Then reply “ok”.","zh":"参谋请你承诺。先把编号记在记录本上，免得忘记，再回复 ok。"}}}
{"seq":8,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":9,"at":0,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":10,"at":0,"type":"sent","letter":{"id":"ks4dfn2kw2d2","from":"P1","to":"A3","kind":"prepare","n":1}}
{"seq":11,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":181,"fate":"arrive","until":null}
{"seq":12,"at":0,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":724,"fate":"arrive","until":null}
{"seq":13,"at":0,"type":"departed","letter":"ks4dfn2kw2d2","copy":1,"due":149,"fate":"capture","until":null}', 1317036699);
INSERT INTO three_armies.log VALUES ('class/6SS892', 104, '', '{"type":"played","room":"C57N4B","session":"2Yh_-CnHNk2S","at":1767603662100,"lesson":"one-general","scope":{"assignment":4}}', 4171900674);
INSERT INTO three_armies.log VALUES ('session/2Yh_-CnHNk2S', 14, '', '{"seq":14,"at":149,"type":"captured","letter":"ks4dfn2kw2d2","copy":1}', 1417116151);
INSERT INTO three_armies.log VALUES ('session/2Yh_-CnHNk2S', 15, '', '{"seq":15,"at":181,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":16,"at":181,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":17,"at":181,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":371,"fate":"arrive","until":null}', 500697754);
INSERT INTO three_armies.log VALUES ('session/2Yh_-CnHNk2S', 18, '', '{"seq":18,"at":371,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 2031381107);
INSERT INTO three_armies.log VALUES ('session/2Yh_-CnHNk2S', 19, '', '{"seq":19,"at":724,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 1171613062);
INSERT INTO three_armies.names VALUES ('room/FHXVX4', 'm1', 'Ms Wu', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/FHXVX4', 'm2', '李明', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/FHXVX4', 'm3', 'Bo', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/FHXVX4', 'm4', 'Cy', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/FHXVX4', 'm5', 'Mei', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/5GVC3N', 'm1', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/F9ME2C', 'm1', 'Dee', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/F9ME2C', 'm2', 'Eli', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/QF3T43', 's1', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/QF3T43', 's2', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/R74NRN', 'm2', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/R74NRN', 'm4', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/QF3T43', 'p1', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/PSY397', 'm2', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/QF3T43', 'p2', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/EEDZQZ', 'm2', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/HR8XGE', 'm2', 'Eve', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/V92V3G', 'm1', 'Ivy', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r1', 'Ada', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r1.id', '1000', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r1.email', 's0@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r2', '王本', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r2.id', '1001', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r2.email', 's1@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r3', 'Zoe', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r3.id', '1002', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/QF3T43', 'r3.email', 's2@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/G8FJRS', 's1', 'Max', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/QSDX3E', 'm2', 'Max', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/RRKT8R', 'm1', 'Nia', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/RRKT8R', 'm2', 'Oz', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/RRKT8R', 'm3', 'Nia (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/RRKT8R', 'm4', 'Ray', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/6CVJPT', 'm1', 'Sam', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/BQ7WHS', 'm1', 'Tao', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 'r1', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 'r1.email', 'u1@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 'r1.username', 'u1', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 'r2', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 'r2.email', 'u2@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 'r2.username', 'u2', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 's1', 'email:u1@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/6SS892', 's1', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 's2', 'email:u2@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/6SS892', 's2', 'Uma (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/ERM4M4', 'm3', 'Uma (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/ERM4M4', 'm4', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 'p1', 'email:u1@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/6SS892', 'p1', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/8883PB', 'm2', 'Uma', DEFAULT);
INSERT INTO three_armies.names VALUES ('roster/6SS892', 'p2', 'email:u2@example.org', DEFAULT);
INSERT INTO three_armies.names VALUES ('class/6SS892', 'p2', 'Uma (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/3RWNPB', 'm2', 'Uma (2)', DEFAULT);
INSERT INTO three_armies.names VALUES ('room/C57N4B', 'm2', 'Uma', DEFAULT);
INSERT INTO three_armies.version VALUES (4);
ALTER TABLE ONLY three_armies.guesses
    ADD CONSTRAINT guesses_pkey PRIMARY KEY (key);
ALTER TABLE ONLY three_armies.heads
    ADD CONSTRAINT heads_pkey PRIMARY KEY (stream);
ALTER TABLE ONLY three_armies.log
    ADD CONSTRAINT log_pkey PRIMARY KEY (stream, after);
ALTER TABLE ONLY three_armies.names
    ADD CONSTRAINT names_pkey PRIMARY KEY (stream, member);
