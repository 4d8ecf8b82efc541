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
    version integer DEFAULT 1 NOT NULL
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
    name text NOT NULL
);
CREATE TABLE three_armies.version (
    number integer NOT NULL
);
INSERT INTO three_armies.heads VALUES ('class/NZ7RPW', 18, 1767603628700, 1);
INSERT INTO three_armies.heads VALUES ('room/PVWSA6', 5, 1767603629300, 1);
INSERT INTO three_armies.heads VALUES ('class/HBY9HJ', 42, 1767603630000, 1);
INSERT INTO three_armies.heads VALUES ('session/mFOZAXRk9lkW', 12, 1767603616300, 1);
INSERT INTO three_armies.heads VALUES ('room/2WVSZ3', 21, 1767603616400, 1);
INSERT INTO three_armies.heads VALUES ('class/TYPQBE', 8, 1767603631000, 1);
INSERT INTO three_armies.heads VALUES ('room/5BZNNY', 10, 1767603631000, 1);
INSERT INTO three_armies.heads VALUES ('session/5meoxSba0NmC', 8, 1767603631000, 1);
INSERT INTO three_armies.heads VALUES ('session/Cm5vqrUuEOzV', 13, 1767603620600, 1);
INSERT INTO three_armies.heads VALUES ('room/VY5K66', 10, 1767603620600, 1);
INSERT INTO three_armies.heads VALUES ('session/CMfLLKNNafn0', 44, 1767603608700, 1);
INSERT INTO three_armies.heads VALUES ('room/VJPK7D', 15, 1767603608900, 1);
INSERT INTO three_armies.heads VALUES ('key/links', 1, 1767603609500, 1);
INSERT INTO three_armies.heads VALUES ('room/B6WXJE', 7, 1767603609900, 1);
INSERT INTO three_armies.heads VALUES ('session/wcYEZEcOmbnS', 10, 1767603609900, 1);
INSERT INTO three_armies.heads VALUES ('session/9BGvo3LEXJe_', 10, 1767603623400, 1);
INSERT INTO three_armies.heads VALUES ('room/ENPJCB', 9, 1767603623400, 1);
INSERT INTO three_armies.heads VALUES ('room/MS4GNK', 12, 1767603611200, 1);
INSERT INTO three_armies.heads VALUES ('session/dSfIAvH1DAqe', 11, 1767603612200, 1);
INSERT INTO three_armies.heads VALUES ('room/E3R3CW', 10, 1767603626300, 1);
INSERT INTO three_armies.heads VALUES ('room/XPAKYF', 8, 1767603627200, 1);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 0, '', '{"type":"opened","code":"VJPK7D","settings":{"armies":3,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"pace":[3000,7000],"dawn":60000}}
{"type":"joined","member":"m1","token":"AzYeLUCbodPRbcDjHcJbA5j-S5OOhmnEHdaWvemEoi8"}', 2722778872);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 2, 'm1:command-1', '{"type":"settled","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000}}', 4219643544);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 3, '', '{"type":"joined","member":"m2","token":"PD9NZmgfXCPwNbKbkTj9oWVSGmQvWc9fnVPebgGToog"}', 275785140);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 4, '', '{"type":"joined","member":"m3","token":"eOCpv1xWt3Og2MhpD8H5A-2rgxOxuKVf2ildPtAALfM"}', 357240204);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 5, '', '{"type":"joined","member":"m4","token":"fQaVQ8hLa8ntZQxaZ3UOrKhvVzk8r4FgFqCxUlvE8SU"}', 187698883);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 6, '', '{"type":"joined","member":"m5","token":"EqOtWjUnkOG1L7F18ZlkbnPXIsqxQiZwle8FHJtmA1A"}', 2931501720);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 7, 'm2:command-2', '{"type":"sat","member":"m2","seat":"P1"}', 1974155077);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 8, 'm3:command-4', '{"type":"sat","member":"m3","seat":"A1"}', 405319949);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 9, 'm4:command-5', '{"type":"sat","member":"m4","seat":"A2"}', 3292710354);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 10, 'm5:command-6', '{"type":"commanded","member":"m5"}', 749762837);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 11, 'm1:command-7', '{"type":"manned","seat":"P2","bot":true}', 2636468917);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 12, 'm1:command-8', '{"type":"begun","session":"CMfLLKNNafn0"}', 1812036583);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 0, '', '{"format":"three-armies.record/1","id":"CMfLLKNNafn0","armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"pace":[60000,60000],"wishes":{"P1":"06:00","P2":"07:00"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m3","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":"m4","bot":false}', 3472826806);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 5, 'm2:command-9', '{"seq":5,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":7,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":8,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}', 3392366357);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 9, '', '{"seq":9,"at":1100,"type":"delivered","letter":"hpxwtbpv812a","copy":1}
{"seq":10,"at":1100,"type":"delivered","letter":"hpzt2x6tgen5","copy":1}', 4126318231);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 11, 'm3:command-10', '{"seq":11,"at":1200,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":12,"at":1200,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1700,"fate":"arrive","until":null}', 2426024923);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 13, 'm4:command-11', '{"seq":13,"at":1300,"type":"answered","by":"A2","re":"hpzt2x6tgen5","notebook":{"promised":1,"accepted":null},"reply":{"id":"6jk5tdq52m69","from":"A2","to":"P1","n":1,"re":"hpzt2x6tgen5","kind":"promise","accepted":null}}
{"seq":14,"at":1300,"type":"departed","letter":"6jk5tdq52m69","copy":1,"due":1800,"fate":"arrive","until":null}', 1448382176);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 15, '', '{"seq":15,"at":1700,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 1153861215);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 16, '', '{"seq":16,"at":1800,"type":"delivered","letter":"6jk5tdq52m69","copy":1}', 2842212070);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 17, 'm2:command-12', '{"seq":17,"at":1900,"type":"sent","letter":{"id":"64a26f4ayfg0","from":"P1","to":"A1","kind":"accept","n":1,"value":"06:00"}}
{"seq":18,"at":1900,"type":"sent","letter":{"id":"mk0zm0nm06t6","from":"P1","to":"A2","kind":"accept","n":1,"value":"06:00"}}
{"seq":19,"at":1900,"type":"departed","letter":"64a26f4ayfg0","copy":1,"due":2400,"fate":"arrive","until":null}
{"seq":20,"at":1900,"type":"departed","letter":"mk0zm0nm06t6","copy":1,"due":2400,"fate":"arrive","until":null}', 2426380793);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 21, '', '{"seq":21,"at":2400,"type":"delivered","letter":"64a26f4ayfg0","copy":1}
{"seq":22,"at":2400,"type":"delivered","letter":"mk0zm0nm06t6","copy":1}', 3928195916);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 23, 'm3:command-13', '{"seq":23,"at":2500,"type":"answered","by":"A1","re":"64a26f4ayfg0","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"7ahfmx78sap8","from":"A1","to":"P1","n":1,"re":"64a26f4ayfg0","kind":"accepted","value":"06:00"}}
{"seq":24,"at":2500,"type":"departed","letter":"7ahfmx78sap8","copy":1,"due":3000,"fate":"arrive","until":null}', 2313082147);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 25, '', '{"seq":25,"at":3000,"type":"delivered","letter":"7ahfmx78sap8","copy":1}', 994710441);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 26, 'm4:command-14', '{"seq":26,"at":3100,"type":"answered","by":"A2","re":"mk0zm0nm06t6","notebook":{"promised":1,"accepted":{"n":1,"value":"06:00"}},"reply":{"id":"1gvb415djqm0","from":"A2","to":"P1","n":1,"re":"mk0zm0nm06t6","kind":"accepted","value":"06:00"}}
{"seq":27,"at":3100,"type":"departed","letter":"1gvb415djqm0","copy":1,"due":3600,"fate":"arrive","until":null}', 1429307393);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 28, '', '{"seq":28,"at":3600,"type":"delivered","letter":"1gvb415djqm0","copy":1}', 2944668416);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 29, 'm2:command-15', '{"seq":29,"at":3700,"type":"claimed","by":"P1","n":1,"value":"06:00","evidence":["7ahfmx78sap8","1gvb415djqm0"]}', 698130994);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 30, 'm2:command-16', '{"seq":30,"at":3800,"type":"sent","letter":{"id":"e2rbpwwq12cw","from":"P1","to":"A2","kind":"announce","value":"06:00"}}
{"seq":31,"at":3800,"type":"departed","letter":"e2rbpwwq12cw","copy":1,"due":4300,"fate":"arrive","until":null}', 665907734);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 32, 'm5:command-17', '{"seq":32,"at":3900,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":5300,"fate":"arrive","until":null}', 874526474);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 33, 'm5:command-18', '{"seq":33,"at":4000,"type":"departed","letter":"e2rbpwwq12cw","copy":2,"due":5800,"fate":"arrive","until":null}', 4073769242);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 34, 'm5:command-19', '{"seq":34,"at":4100,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":null,"fate":"arrive","until":null}', 882646968);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 35, 'm5:command-20', '{"seq":35,"at":4200,"type":"diverted","letter":"e2rbpwwq12cw","copy":1,"due":4200,"fate":"arrive","until":null}
{"seq":36,"at":4200,"type":"delivered","letter":"e2rbpwwq12cw","copy":1}', 3511867247);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 37, 'm5:command-21', '{"seq":37,"at":4300,"type":"captured","letter":"e2rbpwwq12cw","copy":2}', 39169188);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 38, 'm4:command-22', '{"seq":38,"at":4400,"type":"wrote","by":"A2","notebook":{"promised":1,"accepted":null}}', 2616595314);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 39, 'm2:command-23', '{"seq":39,"at":4500,"type":"ordered","army":1,"by":"P1","value":"06:00"}', 1075063454);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 40, 'm1:command-24', '{"seq":40,"at":4600,"type":"paused"}', 3831878464);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 41, 'm1:command-26', '{"seq":41,"at":4600,"type":"resumed"}', 3566130286);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 42, 'm1:command-27', '{"seq":42,"at":4700,"type":"dawn","ends":5700}', 1071381908);
INSERT INTO three_armies.log VALUES ('session/CMfLLKNNafn0', 43, '', '{"seq":43,"at":5700,"type":"ended"}', 1876482636);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 13, '', '{"type":"over"}', 2417562360);
INSERT INTO three_armies.log VALUES ('room/VJPK7D', 14, 'm1:command-28', '{"type":"released"}', 3478415275);
INSERT INTO three_armies.log VALUES ('key/links', 0, '', '{"key":"7ZGL3ZmxgHrSM6h3EAqzQ84nI9KFB9Lvtd_wm1gX1J8"}', 4169331577);
INSERT INTO three_armies.log VALUES ('room/B6WXJE', 0, '', '{"type":"opened","code":"B6WXJE","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":60000}}
{"type":"joined","member":"m1","token":"v9024qCnVyj4ZYybeVPV8sYJJbYTRAohMLg5U4ZqJ-A"}
{"type":"sat","member":"m1","seat":"P1"}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"wcYEZEcOmbnS"}', 739588466);
INSERT INTO three_armies.log VALUES ('session/wcYEZEcOmbnS', 0, '', '{"format":"three-armies.record/1","id":"wcYEZEcOmbnS","armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"pace":[60000,60000],"wishes":{"P1":"06:00","P2":"07:00"},"seed":"the-same-seed-for-every-game-000","parent":{"session":"CMfLLKNNafn0","seq":7}}
{"seq":1,"at":600,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":2,"at":600,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":3,"at":600,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":4,"at":600,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1100,"fate":"arrive","until":null}
{"seq":5,"at":600,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":6,"at":600,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":7,"at":600,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":8,"at":600,"type":"seated","seat":"A2","player":null,"bot":true}
{"seq":9,"at":600,"type":"paused"}', 1064934527);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 0, '', '{"type":"opened","code":"MS4GNK","settings":{"armies":2,"acceptRule":"seed","tent":"separate","level":"guided","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000}}
{"type":"joined","member":"m1","token":"um6j94NDhJ5x4Lp1NRqbjvrNxjDpvxxZcWx0aTTN1Bw"}', 4131031983);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 2, '', '{"type":"joined","member":"m2","token":"lqk-5-bMCZRdvP655v8Xljdt3MtGNZL3QICZmFzk7UM"}', 3535628164);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 3, '', '{"type":"joined","member":"m3","token":"FCq3VgaYXIwDHCyFo7jJ5Eq4GD6-xJpdDY214vl7doY"}', 2800048919);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 4, 'm3:command-29', '{"type":"sat","member":"m3","seat":"P1"}', 29887305);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 5, 'm3:command-30', '{"type":"stood","member":"m3"}', 1550985672);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 6, 'm3:command-31', '{"type":"left","member":"m3"}', 4070392166);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 7, 'm1:command-32', '{"type":"sat","member":"m1","seat":"P1"}', 83076892);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 8, 'm2:command-33', '{"type":"sat","member":"m2","seat":"A1"}', 1664633903);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 9, 'm1:command-34', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 2805627413);
INSERT INTO three_armies.log VALUES ('room/MS4GNK', 11, 'm1:command-35', '{"type":"begun","session":"dSfIAvH1DAqe"}', 388330258);
INSERT INTO three_armies.log VALUES ('session/dSfIAvH1DAqe', 0, '', '{"format":"three-armies.record/1","id":"dSfIAvH1DAqe","armies":2,"acceptRule":"seed","tent":"separate","level":"guided","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"pace":[60000,60000],"wishes":{"P1":"06:00","P2":"07:00"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m1","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1341832532);
INSERT INTO three_armies.log VALUES ('session/dSfIAvH1DAqe', 5, 'm1:command-36', '{"seq":5,"at":200,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":200,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":700,"fate":"arrive","until":null}', 2082858628);
INSERT INTO three_armies.log VALUES ('session/dSfIAvH1DAqe', 7, '', '{"seq":7,"at":700,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 302280088);
INSERT INTO three_armies.log VALUES ('session/dSfIAvH1DAqe', 8, 'm1:command-38', '{"seq":8,"at":900,"type":"sent","letter":{"id":"hpzt2x6tgen5","from":"P1","to":"A2","kind":"prepare","n":1}}
{"seq":9,"at":900,"type":"departed","letter":"hpzt2x6tgen5","copy":1,"due":1400,"fate":"arrive","until":null}', 655757725);
INSERT INTO three_armies.log VALUES ('session/dSfIAvH1DAqe', 10, 'm1:command-39', '{"seq":10,"at":1000,"type":"paused"}', 2013960062);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 0, '', '{"type":"opened","code":"HBY9HJ","link":"qF4p9GBNI0emJlUieAoZi7J7W1XPBlJAp3YOxLNCUsY","passphrase":"QfwakRzMI6HsKqteeOFGWA.kqLGcuopBDz3Q45KdeYnURTgEQTxwT4RiKhk316s6Qs","settings":{"room":{"armies":3,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[4000,8000],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"wishes":["06:00","07:00","08:00","09:00","10:00","11:00","12:00","13:00","14:00"],"pace":[3000,7000],"dawn":60000},"leftovers":"bots"}}', 2386036302);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 1, '', '{"type":"relinked","link":"StkB7NEqZHLw9hoEIdhBHHKixvxrzvqWPTx9cnlpslo"}', 2730279435);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 2, '', '{"type":"relinked","link":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 2411723134);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 3, 'instructor:command-40', '{"type":"settled","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000},"leftovers":"bots"}}', 895757556);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 4, 'instructor:command-41', '{"type":"kept","days":90}', 2156245496);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 5, '', '{"type":"arrived","student":"s1","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}', 2992362015);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 6, '', '{"type":"arrived","student":"s2","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}', 1181702365);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 7, '', '{"type":"arrived","student":"s3","token":"TDAS3O2H1P_AvoKm1J-JdwIdnf468s4upSykf0mDMns"}', 2319116856);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 8, 'instructor:command-42', '{"type":"left","student":"s3"}', 2758066614);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 9, 'instructor:command-43', '{"type":"roomed","room":"2WVSZ3"}
{"type":"placed","student":"s1","place":{"room":"2WVSZ3","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"2WVSZ3","seat":"P2","role":"player"}}', 998361378);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 0, '', '{"type":"opened","code":"2WVSZ3","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000},"class":"HBY9HJ"}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 3216525772);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 12, '', '{"type":"enrolled","room":"2WVSZ3","members":{"m2":"s1","m3":"s2"}}', 1646080902);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 2, '', '{"type":"joined","member":"m2","token":"e7flsCYjoaiuJYrFedxU-rNzSqAOrsBs3dHCEgjTDlY"}
{"type":"joined","member":"m3","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m3","seat":"P2"}', 3844351505);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 13, 'instructor:command-44', '{"type":"placed","student":"s2","place":null}', 1338484613);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 6, '', '{"type":"left","member":"m3"}', 4224723361);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 14, 'instructor:command-45', '{"type":"placed","student":"s1","place":{"room":"2WVSZ3","seat":"A1","role":"player"}}', 4220810164);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 7, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"A1"}', 1446561824);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 15, 'instructor:command-46', '{"type":"placed","student":"s2","place":{"room":"2WVSZ3","seat":"P1","role":"player"}}', 1231186955);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 16, '', '{"type":"enrolled","room":"2WVSZ3","members":{"m4":"s2"}}', 3143426403);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 9, '', '{"type":"joined","member":"m4","token":"LUyMzkypcKSo96diui53eN8RXBRH0stjU9OcEAOGpXs"}
{"type":"sat","member":"m4","seat":"P1"}', 3804994143);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 17, 'instructor:command-47', '{"type":"placed","student":"s1","place":{"room":"2WVSZ3","seat":"P1","role":"player"}}
{"type":"placed","student":"s2","place":{"room":"2WVSZ3","seat":"A1","role":"player"}}', 1624983939);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 11, '', '{"type":"stood","member":"m2"}
{"type":"stood","member":"m4"}
{"type":"sat","member":"m2","seat":"P1"}
{"type":"sat","member":"m4","seat":"A1"}', 938047483);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 15, 'm1:command-48', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}', 402300761);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 17, 'm1:command-49', '{"type":"begun","session":"mFOZAXRk9lkW"}', 3797913948);
INSERT INTO three_armies.log VALUES ('session/mFOZAXRk9lkW', 0, '', '{"format":"three-armies.record/1","id":"mFOZAXRk9lkW","armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"pace":[60000,60000],"wishes":{"P1":"06:00","P2":"07:00"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m4","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 1444986873);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 19, '', '{"type":"played","room":"2WVSZ3","session":"mFOZAXRk9lkW","at":1767603614800}', 4257133947);
INSERT INTO three_armies.log VALUES ('session/mFOZAXRk9lkW', 5, 'm2:command-50', '{"seq":5,"at":400,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":400,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":900,"fate":"arrive","until":null}', 2780930382);
INSERT INTO three_armies.log VALUES ('session/mFOZAXRk9lkW', 7, '', '{"seq":7,"at":900,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 516254010);
INSERT INTO three_armies.log VALUES ('session/mFOZAXRk9lkW', 8, 'm4:command-51', '{"seq":8,"at":1000,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":0,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":1000,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":1500,"fate":"arrive","until":null}', 3784940541);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 20, 'instructor:command-52', '{"type":"frozen","ask":1,"rooms":["2WVSZ3"],"truths":{"2WVSZ3":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"]}},"moments":{"2WVSZ3":{"session":"mFOZAXRk9lkW","seq":9}}}', 3607179433);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 18, '', '{"type":"frozen","still":false}', 1256502142);
INSERT INTO three_armies.log VALUES ('session/mFOZAXRk9lkW', 10, '', '{"seq":10,"at":1200,"type":"paused"}', 3302799825);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 21, 's2:command-53', '{"type":"guessed","ask":1,"student":"s2","guess":{"chosen":false,"value":null,"open":true,"known":[]}}', 3335016120);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 22, 's1:command-54', '{"type":"guessed","ask":1,"student":"s1","guess":{"chosen":true,"value":"06:00","open":false,"known":["P1"]}}', 2458874008);
INSERT INTO three_armies.log VALUES ('session/mFOZAXRk9lkW', 11, 'm1:command-55', '{"seq":11,"at":1200,"type":"ended"}', 704243691);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 19, '', '{"type":"over"}', 2313876340);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 23, 'instructor:command-56', '{"type":"shown","ask":1}', 982727810);
INSERT INTO three_armies.log VALUES ('room/2WVSZ3', 20, '', '{"type":"thawed"}', 1961844484);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 24, 'instructor:command-57', '{"type":"thawed","ask":1}', 215685711);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 25, 'instructor:command-58', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 3381220613);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 26, 'instructor:command-59', '{"type":"assigned","assignment":1,"lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}},"own":true,"title":"Week 3","until":null}', 3357234605);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 27, 'instructor:command-60', '{"type":"assignment-set","assignment":1,"open":true,"until":1769904000000}', 1827722608);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 28, '', '{"type":"attempted","assignment":1,"person":"p1","role":"A1","at":1767603617700,"token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI","room":"VY5K66"}', 486378345);
INSERT INTO three_armies.log VALUES ('room/VY5K66', 0, '', '{"type":"opened","code":"VY5K66","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}]}},"class":"HBY9HJ","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 2700552221);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 29, '', '{"type":"enrolled","room":"VY5K66","members":{"m2":"p1"}}', 2060414350);
INSERT INTO three_armies.log VALUES ('room/VY5K66', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"a_i1cQ3xapX1hwvxeEQmR5hUK-HsvMh0IVZteWRCWPI"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"Cm5vqrUuEOzV"}', 1433871921);
INSERT INTO three_armies.log VALUES ('session/Cm5vqrUuEOzV', 0, '', '{"format":"three-armies.record/1","id":"Cm5vqrUuEOzV","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"wishes":{"P1":"06:00","P2":"07:00"},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2290922100);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 30, '', '{"type":"played","room":"VY5K66","session":"Cm5vqrUuEOzV","at":1767603617700,"lesson":"first-promise"}', 2764488455);
INSERT INTO three_armies.log VALUES ('session/Cm5vqrUuEOzV', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 748960512);
INSERT INTO three_armies.log VALUES ('session/Cm5vqrUuEOzV', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 525996612);
INSERT INTO three_armies.log VALUES ('room/VY5K66', 8, 'm2:command-61', '{"type":"replied","question":0,"answer":false,"seq":7}', 2029746438);
INSERT INTO three_armies.log VALUES ('session/Cm5vqrUuEOzV', 8, 'm2:command-62', '{"seq":8,"at":2300,"type":"answered","by":"A1","re":"hpxwtbpv812a","notebook":{"promised":1,"accepted":null},"reply":{"id":"a49a7p6asj2d","from":"A1","to":"P1","n":1,"re":"hpxwtbpv812a","kind":"promise","accepted":null}}
{"seq":9,"at":2300,"type":"departed","letter":"a49a7p6asj2d","copy":1,"due":2800,"fate":"arrive","until":null}', 2970049980);
INSERT INTO three_armies.log VALUES ('session/Cm5vqrUuEOzV', 10, 'm2:command-63', '{"seq":10,"at":2400,"type":"dawn","ends":2900}', 201186861);
INSERT INTO three_armies.log VALUES ('session/Cm5vqrUuEOzV', 11, '', '{"seq":11,"at":2800,"type":"delivered","letter":"a49a7p6asj2d","copy":1}', 20134288);
INSERT INTO three_armies.log VALUES ('session/Cm5vqrUuEOzV', 12, '', '{"seq":12,"at":2900,"type":"ended"}', 3013845118);
INSERT INTO three_armies.log VALUES ('room/VY5K66', 9, '', '{"type":"over"}', 4179832877);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 31, '', '{"type":"scored","room":"VY5K66","result":{"lasted":2900,"outcome":"undecided","goals":[true,true],"broken":[],"answers":["right"],"acted":true,"ended":1767603620600}}', 4075986930);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 32, '', '{"type":"attempted","assignment":1,"person":"p2","role":"A1","at":1767603620700,"token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ","room":"ENPJCB"}', 2656113603);
INSERT INTO three_armies.log VALUES ('room/ENPJCB', 0, '', '{"type":"opened","code":"ENPJCB","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}]}},"class":"HBY9HJ","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 916416997);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 33, '', '{"type":"enrolled","room":"ENPJCB","members":{"m2":"p2"}}', 1308135492);
INSERT INTO three_armies.log VALUES ('room/ENPJCB', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"tSIWnoBG9tj9YaxtbvIpIW-126JmrRDJKrqxU1dofeQ"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"9BGvo3LEXJe_"}', 1953626473);
INSERT INTO three_armies.log VALUES ('session/9BGvo3LEXJe_', 0, '', '{"format":"three-armies.record/1","id":"9BGvo3LEXJe_","armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"pace":[0,0],"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"wishes":{"P1":"06:00","P2":"07:00"},"seed":"the-same-seed-for-every-game-000","lesson":"first-promise"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":null,"bot":true}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":"m2","bot":false}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2999384589);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 34, '', '{"type":"played","room":"ENPJCB","session":"9BGvo3LEXJe_","at":1767603620700,"lesson":"first-promise"}', 3435698351);
INSERT INTO three_armies.log VALUES ('session/5meoxSba0NmC', 5, '', '{"seq":5,"at":100,"type":"paused"}', 3970761226);
INSERT INTO three_armies.log VALUES ('class/TYPQBE', 7, 'instructor:command-84', '{"type":"closed","ask":1}', 3071378253);
INSERT INTO three_armies.log VALUES ('session/9BGvo3LEXJe_', 5, '', '{"seq":5,"at":0,"type":"sent","letter":{"id":"hpxwtbpv812a","from":"P1","to":"A1","kind":"prepare","n":1}}
{"seq":6,"at":0,"type":"departed","letter":"hpxwtbpv812a","copy":1,"due":500,"fate":"arrive","until":null}', 4241291627);
INSERT INTO three_armies.log VALUES ('session/9BGvo3LEXJe_', 7, '', '{"seq":7,"at":500,"type":"delivered","letter":"hpxwtbpv812a","copy":1}', 2172454155);
INSERT INTO three_armies.log VALUES ('session/9BGvo3LEXJe_', 8, 'm2:command-64', '{"seq":8,"at":2200,"type":"dawn","ends":2700}', 2368230425);
INSERT INTO three_armies.log VALUES ('session/9BGvo3LEXJe_', 9, '', '{"seq":9,"at":2700,"type":"ended"}', 3953560887);
INSERT INTO three_armies.log VALUES ('room/ENPJCB', 8, '', '{"type":"over"}', 2584815637);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 35, '', '{"type":"scored","room":"ENPJCB","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603623400}}', 3945588821);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 36, '', '{"type":"attempted","assignment":1,"person":"p3","role":"A1","at":1767603623500,"token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU","room":"E3R3CW"}', 2100582188);
INSERT INTO three_armies.log VALUES ('room/E3R3CW', 0, '', '{"type":"opened","code":"E3R3CW","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"lesson":{"id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"armies":2,"acceptRule":"textbook","tent":"separate","level":"exam","questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}]}},"class":"HBY9HJ","attempt":1}
{"type":"joined","member":"m1","token":"kcQle2VWMgPNApr0iE5cH0bZApXqf3_UlAswkogERJI"}', 2319381608);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 37, '', '{"type":"enrolled","room":"E3R3CW","members":{"m2":"p3"}}', 1035898065);
INSERT INTO three_armies.log VALUES ('room/E3R3CW', 2, 'm1:attempt-fill m1:attempt-start', '{"type":"joined","member":"m2","token":"YmVMMrWlWAO_edPmhkkFVY9YaS8tkBg3hrVgckcutvU"}
{"type":"sat","member":"m2","seat":"A1"}
{"type":"manned","seat":"P1","bot":true}
{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A2","bot":true}
{"type":"begun","session":"kyZ2J1OtfTh3"}', 2311051917);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 38, '', '{"type":"played","room":"E3R3CW","session":"kyZ2J1OtfTh3","at":1767603623500,"lesson":"first-promise"}', 3791408847);
INSERT INTO three_armies.log VALUES ('room/E3R3CW', 8, '', '{"type":"over"}', 1690928503);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 39, '', '{"type":"scored","room":"E3R3CW","result":{"lasted":2700,"outcome":"undecided","goals":[false,false],"broken":[],"answers":[null],"acted":false,"ended":1767603626200}}', 2316605675);
INSERT INTO three_armies.log VALUES ('room/E3R3CW', 9, '', '{"type":"cleared"}', 1879180291);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 40, '', '{"type":"erased","session":"kyZ2J1OtfTh3"}', 2730341592);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 0, '', '{"type":"opened","code":"NZ7RPW","link":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000},"leftovers":"bots"}}', 2312675080);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 1, '', '{"type":"arrived","student":"s1","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 905436300);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 2, 'instructor:command-66', '{"type":"roomed","room":"XPAKYF"}
{"type":"placed","student":"s1","place":{"room":"XPAKYF","seat":"P1","role":"player"}}', 1687442966);
INSERT INTO three_armies.log VALUES ('room/XPAKYF', 0, '', '{"type":"opened","code":"XPAKYF","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000},"class":"NZ7RPW"}
{"type":"joined","member":"m1","token":"u73RPjZnji8qdFq9__bRruTLi8RFeiBEs4FC_8-n0CA"}', 1322519254);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 4, '', '{"type":"enrolled","room":"XPAKYF","members":{"m2":"s1"}}', 1230618111);
INSERT INTO three_armies.log VALUES ('room/XPAKYF', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}
{"type":"sat","member":"m2","seat":"P1"}', 2768980841);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 5, 'instructor:command-67', '{"type":"round","round":2}
{"type":"placed","student":"s1","place":{"room":"XPAKYF","seat":"P2","role":"player"}}', 1861055922);
INSERT INTO three_armies.log VALUES ('room/XPAKYF', 4, '', '{"type":"stood","member":"m2"}
{"type":"sat","member":"m2","seat":"P2"}', 3779411001);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 7, 'instructor:command-68', '{"type":"unroomed","room":"XPAKYF"}', 3977336043);
INSERT INTO three_armies.log VALUES ('room/XPAKYF', 6, '', '{"type":"left","member":"m2"}
{"type":"rekeyed","member":"m1","token":""}', 3690801365);
INSERT INTO three_armies.log VALUES ('room/5BZNNY', 9, '', '{"type":"thawed"}', 2810136137);
INSERT INTO three_armies.log VALUES ('session/5meoxSba0NmC', 6, '', '{"seq":6,"at":100,"type":"resumed"}
{"seq":7,"at":100,"type":"dawn","ends":1100}', 2722974220);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 8, 'instructor:command-69', '{"type":"lesson-kept","lesson":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[0,0],"dawn":1000,"format":"three-armies.lesson/1","id":"first-promise","title":{"en":"A first promise","zh":"第一个承诺"},"idea":{"en":"A general writes down a promise before sending it.","zh":"将军先记下承诺，再回信。"},"minutes":3,"before":[{"en":"Officer 1 sends number 1.","zh":"参谋1送出编号 1。"}],"after":[{"en":"One promise is not a majority.","zh":"一个承诺不构成多数派。"}],"seats":["A1"],"night":null,"stage":{"P1":{"cues":[{"when":null,"do":{"type":"prepare","to":["A1"],"n":1}}],"then":"rest"},"P2":{"then":"rest"},"A2":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"prepare","to":"A1","n":1},"ask":"chosen"}],"goals":[{"kind":"undecided"},{"kind":"clean"}],"cards":[{"cites":"quorum","text":{"en":"With two generals, a majority needs both.","zh":"只有两位将军时，多数派需要两位。"}}],"expect":{"outcome":["undecided"]}}}', 2649642426);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 9, 'instructor:command-70', '{"type":"lesson-dropped","lesson":"first-promise"}', 3848933416);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 10, 'instructor:command-71', '{"type":"assigned","assignment":1,"lesson":{"format":"three-armies.lesson/1","armies":3,"acceptRule":"textbook","tent":"separate","level":"guided","wishes":["06:00","07:00","08:00"],"pace":[600,1200],"dawn":30000,"night":null,"stage":{"P2":{"then":"rest"},"P3":{"then":"rest"}},"questions":[{"at":{"type":"delivered","kind":"accepted","to":"P1"},"ask":"chosen"},{"at":{"type":"delivered","kind":"accepted","to":"P1","times":2},"ask":"you-know"},{"at":{"type":"answered","kind":"accept","to":"A2"},"ask":"you-know"}],"id":"one-officer","title":{"en":"One officer","zh":"一个参谋"},"idea":{"en":"An officer proposes a time in two phases. Each phase needs only a majority of the generals.","zh":"提议进攻时间要分两个阶段，每个阶段只要多数将军答应就够了。"},"minutes":4,"before":[{"en":"Officer 1 would like to attack at 06:00. The generals decide.","zh":"参谋1想在 06:00 进攻。要将军们批准才行。"},{"en":"First the officer sends a number, and asks for promises. This is prepare.","zh":"参谋先送出编号，请将军们承诺。这叫 prepare。"},{"en":"With two promises, the officer sends the time. This is accept.","zh":"拿到两个承诺，参谋再送出时间。这叫 commit。"}],"after":[{"en":"Prepare did two things. It asked the generals what they had accepted before: nothing, this time. And it made them refuse smaller numbers from then on. Then the accept letter asked them to accept a time.","zh":"prepare 做了两件事：问清将军以前接受过什么（这次什么也没有）；让将军从此拒绝更小的编号。commit 才让将军接受进攻时间。"},{"en":"Two of three generals were enough each time. If the third is slow or their letter is caught, nothing is lost.","zh":"每个阶段，三个将军里有两个就够了。第三个慢一点，或者信被截获，都不要紧。"}],"seats":["P1","A2"],"valley":{"walk":[800,1500],"capture":0,"delay":0,"hiding":[10000,30000],"copy":0,"ownCampAtOnce":true,"script":[]},"goals":[{"kind":"consensus"},{"kind":"clean"}],"cards":[{"cites":"O1","text":{"en":"Send accept letters only after a majority of the generals has promised this very number.","zh":"多数将军承诺了这个编号之后，才能 commit。"}},{"cites":"G2","text":{"en":"A general first writes the number down, and then promises it. What is not written down is forgotten.","zh":"将军先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。"}},{"cites":"chosen","text":{"en":"Consensus is reached when a majority of the generals has accepted the same number and time. Nobody needs to know it yet.","zh":"多数将军接受了同一个编号和进攻时间，那一刻就达成了共识，哪怕还没有人知道。"}}],"expect":{"outcome":["consensus"],"chosen":["06:00"]}},"own":false,"title":null,"until":null}', 757240185);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 11, 'instructor:command-72', '{"type":"assignment-dropped","assignment":1}', 296011243);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 12, 'instructor:command-73', '{"type":"locked","on":true}', 1319453446);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 13, 'instructor:command-74', '{"type":"planned","steps":[{"kind":"arrive","minutes":5},{"kind":"end","minutes":5}]}', 931080753);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 14, 'instructor:command-75', '{"type":"stepped","step":1,"at":1767603628000}', 3932151209);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 15, 'instructor:command-76', '{"type":"wall-held","scene":"code"}', 3622564864);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 16, '', '{"type":"rekeyed","student":"s1","token":"tthrrjkOs10AYsTFZFnv7c2kTAmpeiT49xxgj54G6Cc"}', 119324304);
INSERT INTO three_armies.log VALUES ('class/NZ7RPW', 17, 's1:command-77', '{"type":"left","student":"s1"}', 228082168);
INSERT INTO three_armies.log VALUES ('room/PVWSA6', 0, '', '{"type":"opened","code":"PVWSA6","settings":{"armies":2,"acceptRule":"textbook","tent":"shared","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000}}
{"type":"joined","member":"m1","token":"fmGBX4F4Qb42Fz0HvWH7RFc8KPnPVIVF4I_ZrJcofU0"}', 394296143);
INSERT INTO three_armies.log VALUES ('room/PVWSA6', 2, '', '{"type":"joined","member":"m2","token":"bbmI_SDLsOZmUSTvO8st8N3XXYYDygTx5ChomUbn7hU"}', 1898651319);
INSERT INTO three_armies.log VALUES ('room/PVWSA6', 3, 'm1:command-78', '{"type":"paced","speed":2}', 2878053894);
INSERT INTO three_armies.log VALUES ('room/PVWSA6', 4, 'm1:command-79', '{"type":"left","member":"m2","removed":true}', 1024451789);
INSERT INTO three_armies.log VALUES ('class/HBY9HJ', 41, '', '{"type":"listed","only":true}', 662818128);
INSERT INTO three_armies.log VALUES ('class/TYPQBE', 0, '', '{"type":"opened","code":"TYPQBE","link":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o","passphrase":"","settings":{"room":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000},"leftovers":"bots"}}', 734848718);
INSERT INTO three_armies.log VALUES ('class/TYPQBE', 1, '', '{"type":"arrived","student":"s1","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}', 631068200);
INSERT INTO three_armies.log VALUES ('class/TYPQBE', 2, 'instructor:command-80', '{"type":"roomed","room":"5BZNNY"}
{"type":"placed","student":"s1","place":{"room":"5BZNNY","seat":"P1","role":"player"}}', 2748473968);
INSERT INTO three_armies.log VALUES ('room/5BZNNY', 0, '', '{"type":"opened","code":"5BZNNY","settings":{"armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"wishes":["06:00","07:00"],"pace":[60000,60000],"dawn":1000},"class":"TYPQBE"}
{"type":"joined","member":"m1","token":"ClPzdJXJOjKRAodUrrg-bNUYe-A8KX6_8usDNIRtt9o"}', 1107705008);
INSERT INTO three_armies.log VALUES ('class/TYPQBE', 4, '', '{"type":"enrolled","room":"5BZNNY","members":{"m2":"s1"}}', 2394192393);
INSERT INTO three_armies.log VALUES ('room/5BZNNY', 2, '', '{"type":"joined","member":"m2","token":"0gWiJPvrlysrQD8PWoM8SpTP0WcdQdV16Uu5ZjEe0LI"}
{"type":"sat","member":"m2","seat":"P1"}', 2536724393);
INSERT INTO three_armies.log VALUES ('room/5BZNNY', 4, 'm1:command-81', '{"type":"manned","seat":"P2","bot":true}
{"type":"manned","seat":"A1","bot":true}
{"type":"manned","seat":"A2","bot":true}', 456191196);
INSERT INTO three_armies.log VALUES ('room/5BZNNY', 7, 'm1:command-82', '{"type":"begun","session":"5meoxSba0NmC"}', 811483624);
INSERT INTO three_armies.log VALUES ('session/5meoxSba0NmC', 0, '', '{"format":"three-armies.record/1","id":"5meoxSba0NmC","armies":2,"acceptRule":"textbook","tent":"separate","level":"coached","valley":{"walk":[500,500],"capture":0,"delay":0,"hiding":[0,0],"copy":0,"ownCampAtOnce":false,"script":[]},"pace":[60000,60000],"wishes":{"P1":"06:00","P2":"07:00"},"seed":"the-same-seed-for-every-game-000"}
{"seq":1,"at":0,"type":"seated","seat":"P1","player":"m2","bot":false}
{"seq":2,"at":0,"type":"seated","seat":"P2","player":null,"bot":true}
{"seq":3,"at":0,"type":"seated","seat":"A1","player":null,"bot":true}
{"seq":4,"at":0,"type":"seated","seat":"A2","player":null,"bot":true}', 2033963618);
INSERT INTO three_armies.log VALUES ('class/TYPQBE', 5, '', '{"type":"played","room":"5BZNNY","session":"5meoxSba0NmC","at":1767603630800}', 2102559586);
INSERT INTO three_armies.log VALUES ('class/TYPQBE', 6, 'instructor:command-83', '{"type":"frozen","ask":1,"rooms":["5BZNNY"],"truths":{"5BZNNY":{"chosen":[],"open":true,"known":[],"told":[],"ruledOut":["A1","A2"]}},"moments":{"5BZNNY":{"session":"5meoxSba0NmC","seq":4}}}', 2902334496);
INSERT INTO three_armies.log VALUES ('room/5BZNNY', 8, '', '{"type":"frozen","still":false}', 627405982);
INSERT INTO three_armies.names VALUES ('room/VJPK7D', 'm1', 'Ms Wu');
INSERT INTO three_armies.names VALUES ('room/VJPK7D', 'm2', '李明');
INSERT INTO three_armies.names VALUES ('room/VJPK7D', 'm3', 'Bo');
INSERT INTO three_armies.names VALUES ('room/VJPK7D', 'm4', 'Cy');
INSERT INTO three_armies.names VALUES ('room/VJPK7D', 'm5', 'Mei');
INSERT INTO three_armies.names VALUES ('room/B6WXJE', 'm1', 'Ada');
INSERT INTO three_armies.names VALUES ('room/MS4GNK', 'm1', 'Dee');
INSERT INTO three_armies.names VALUES ('room/MS4GNK', 'm2', 'Eli');
INSERT INTO three_armies.names VALUES ('class/HBY9HJ', 's1', 'Ada');
INSERT INTO three_armies.names VALUES ('class/HBY9HJ', 's2', '王本');
INSERT INTO three_armies.names VALUES ('room/2WVSZ3', 'm2', 'Ada');
INSERT INTO three_armies.names VALUES ('room/2WVSZ3', 'm4', '王本');
INSERT INTO three_armies.names VALUES ('class/HBY9HJ', 'p1', 'Ada');
INSERT INTO three_armies.names VALUES ('room/VY5K66', 'm2', 'Ada');
INSERT INTO three_armies.names VALUES ('class/HBY9HJ', 'p2', '王本');
INSERT INTO three_armies.names VALUES ('room/ENPJCB', 'm2', '王本');
INSERT INTO three_armies.names VALUES ('room/E3R3CW', 'm2', 'Eve');
INSERT INTO three_armies.names VALUES ('room/PVWSA6', 'm1', 'Ivy');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r1', 'Ada');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r1.id', '1000');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r1.email', 's0@example.org');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r2', '王本');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r2.id', '1001');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r2.email', 's1@example.org');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r3', 'Zoe');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r3.id', '1002');
INSERT INTO three_armies.names VALUES ('roster/HBY9HJ', 'r3.email', 's2@example.org');
INSERT INTO three_armies.names VALUES ('class/TYPQBE', 's1', 'Max');
INSERT INTO three_armies.names VALUES ('room/5BZNNY', 'm2', 'Max');
INSERT INTO three_armies.version VALUES (3);
ALTER TABLE ONLY three_armies.guesses
    ADD CONSTRAINT guesses_pkey PRIMARY KEY (key);
ALTER TABLE ONLY three_armies.heads
    ADD CONSTRAINT heads_pkey PRIMARY KEY (stream);
ALTER TABLE ONLY three_armies.log
    ADD CONSTRAINT log_pkey PRIMARY KEY (stream, after);
ALTER TABLE ONLY three_armies.names
    ADD CONSTRAINT names_pkey PRIMARY KEY (stream, member);
