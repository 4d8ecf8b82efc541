/** Rosters as schools export and people type them. Each must give the same students as a clean list. */
import { describe, expect, test } from 'vitest';
import { parseRoster, type Roster } from '#client/class/people/roster/roster.ts';
import { rosterChange } from '#shared/class/people/roster/roster.ts';

const summary = ({ students }: Roster): string =>
  students
    .map(({ name, id, email, username, canvasId, section }) =>
      [name, id, email, username && `~${username}`, canvasId && `#${canvasId}`, section && `§${section}`]
        .filter(Boolean)
        .join(' '),
    )
    .join('; ');
const told = (remarks: Roster['remarks'] | Roster['doubts']): string =>
  remarks.map(({ line, what }) => `${line} ${what}`).join('; ');

const TWO = 'Ida Moss 7001; Raj Rao 7002';
const NAMES = 'Ida Moss; Raj Rao';
const MAILS = 'Ida Moss ida@x.edu; Raj Rao raj@x.edu';
const CHINESE = '陈静 7001; 刘子轩 7002';

/** What it is, its text with / for a line break, the students, the skipped rows and the doubts. */
type Case = readonly [title: string, text: string, students: string, skipped?: string, doubts?: string];

function reads(cases: readonly Case[]): void {
  test.each(cases)('%s', (_, lines, students, skipped = '', doubts = '') => {
    const text = lines.replaceAll(' / ', '\r\n');
    const roster = parseRoster(text);
    expect([summary(roster), told(roster.remarks), told(roster.doubts)]).toEqual([students, skipped, doubts]);
  });
}

describe('parsing a roster with title rows, totals and row numbers', () => {
  reads([
    ['a title', 'CS 101 Spring / Name,Student ID / Ida Moss,7001 / Raj Rao,7002', TWO, '1 no-student'],
    [
      'a title with another separator',
      'Paxos, spring term, room 2 /  / NAME;STUDENT_ID / Ida Moss;7001 / Raj Rao;7002',
      TWO,
      '1 no-student',
    ],
    [
      'details of the course',
      'Name:,Dr Wu / Students, / Name,Group / Ida Moss,a / Raj Rao,b',
      'Ida Moss §a; Raj Rao §b',
      '1 no-student; 2 no-student',
    ],
    [
      'a title and row numbers',
      '选课名单,, / 序号,学 号,姓　名 / 1,7001,陈　静 / 2,7002,刘子轩 / 合计,,2',
      CHINESE,
      '1 no-student; 5 no-student',
    ],
    ['a title without headings', 'Class list / Ida Moss,7001 / Raj Rao,7002', TWO, '1 no-student'],
    ['a title above names', 'CS 101 / Ida Moss / Raj Rao / Total: 2', NAMES, '1 no-student; 4 no-student'],
    ['a separator hint', 'sep=| / Name|Student ID / Ida Moss|7001 /  / Raj Rao|7002', TWO, '4 blank'],
    ['row numbers under “No.”', 'No.,Name / 1,Ida Moss / 2,Raj Rao', NAMES],
    ['row numbers beside ids', 'No.,Name,Code / 1,Ida Moss,7001 / 2,Raj Rao,7002', TWO],
    ['row numbers without headings', '1,Ida Moss,7001 / 2,Raj Rao,7002', TWO],
    ['a numbered list', '1. Ida Moss / 2. Raj Rao', NAMES],
    [
      'phone numbers, dates and marks',
      'Name,Phone,Joined,Quiz / Ida Moss,5550101,2026-09-01,80.25 / Raj Rao,5550102,2026-09-02,75.50',
      NAMES,
    ],
    [
      'headings on each page',
      'Name,ID / Ida Moss,7001 / Name,ID / Raj Rao,7002 / Printed 2026-09-01',
      TWO,
      '3 no-student; 5 no-student',
    ],
    ['headings in two languages', '姓名,学号 / Name,Student # / 陈静,7001 / 刘子轩,7002', CHINESE, '2 no-student'],
    ['blocks side by side', '学号,姓名,,学号,姓名 / 7001,陈静,,7002,刘子轩', CHINESE],
    ['a total that sums the ids', 'Name,ID / Ida Moss,7001 / Raj Rao,7002 / Total,14003', TWO, '4 no-student'],
    ['a code fence', '``` / Ida Moss / Raj Rao / ```', NAMES, '1 no-student; 4 no-student'],
    ['an unknown footer', 'Name,ID / Ida Moss,7001 / Raj Rao,7002 / Signature', `${TWO}; Signature`, '', '4 no-id'],
    [
      'names that look like labels',
      'Last name,First name,ID / Date,Mio,7001 / Page,Max,7002',
      'Mio Date 7001; Max Page 7002',
    ],
    ['a first student without an id', 'Al Bo, / Ida Moss,7001 / Raj Rao,7002', `Al Bo; ${TWO}`, '', '1 no-id'],
    ['a column that says “Student”', 'Ida Moss,Student / Raj Rao,Student', NAMES],
  ]);
});

describe('parsing rosters exported by other systems', () => {
  reads([
    [
      'Moodle participants with usernames',
      '"First name","Last name",Username,Groups / Ida,Moss,imoss, / Raj,Rao,rrao,',
      'Ida Moss ~imoss; Raj Rao ~rrao',
    ],
    [
      'Moodle grades',
      '"First name",Surname,"ID number",Institution,"Email address","Course total (Real)","Last downloaded from this course" / Ida,Moss,,,ida@x.edu,-,1790000001 / Raj,Rao,,,raj@x.edu,-,1790000002',
      MAILS,
    ],
    ['Moodle in Chinese', '姓氏,名字,电子邮件地址 / 陈,静,a@x.edu / 刘,静,b@x.edu', '陈静 a@x.edu; 刘静 b@x.edu'],
    [
      'Canvas with split names',
      'LastName,FirstName,ID,SIS User ID,SIS Login ID,Section,Quiz (1) / ,,,,,,Manual Posting /     Points Possible,,,,,,10 / Moss,Ida,51,7001,imoss,A,7 / Student,Test,53,,9f3c,A,',
      'Ida Moss 7001 ~imoss #51 §A',
      '2 no-student; 3 no-student; 5 test-student',
    ],
    [
      'Canvas with addresses as logins',
      'Student,ID,SIS Login ID,Section / "Moss, Ida",5001,ida@x.edu,A / "Rao, Raj",5002,raj@x.edu,A',
      'Ida Moss ida@x.edu #5001 §A; Raj Rao raj@x.edu #5002 §A',
    ],
    [
      'Canvas with namesakes that only its own ID tells apart',
      'Student,ID,Section /     Points Possible,, / "Li, Wei",51,CS 101 / "Li, Wei",52,CS 102 / "Li, Wei",52,CS 102',
      'Wei Li #51 §CS 101; Wei Li #52 §CS 102',
      '2 no-student; 5 duplicate',
    ],
    ['Canvas without logins', 'Student,ID,SIS User ID / "Moss, Ida",51,7001', 'Ida Moss 7001 #51'],
    [
      'an ID and a section that are not from Canvas',
      'Name,ID,Section / Ida Moss,7001,A / Raj Rao,7002,A',
      'Ida Moss 7001 §A; Raj Rao 7002 §A',
    ],
    [
      'Blackboard',
      '"Last Name"\t"First Name"\t"Username"\t"Student ID"\t"Last Access"\t"Total [Total Pts: 10] |61" / "Moss"\t"Ida"\t"imoss"\t"7001"\t""\t"" / "Wu_PreviewUser"\t"Li"\t"wu_previewuser"\t""\t""\t""',
      'Ida Moss 7001 ~imoss',
      '3 test-student',
    ],
    [
      'Brightspace',
      'OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator / #7001,#imoss,Moss,Ida,# / #D1,#demo,ZZStudent,ZZDemo,#',
      'Ida Moss 7001 ~imoss',
      '3 test-student',
    ],
    ['Brightspace without names', 'OrgDefinedId,Username,End-of-Line Indicator / #7001,#imoss,#', 'imoss 7001 ~imoss'],
    [
      'Google Classroom',
      'Last Name,First Name,Email Address,Quiz / Date,,,2-Sep-26 / Points,,,100 / Class average,,,70 / Moss,Ida,ida@x.edu,70 / Rao,Raj,raj@x.edu,70',
      MAILS,
      '2 no-student; 3 no-student; 4 no-student',
    ],
  ]);
});

describe('parsing GitHub Classroom’s exports', () => {
  const HEAD = 'identifier,github_username,github_id,name';
  reads([
    ['names as identifiers', `${HEAD} / Ida Moss,im-dev,48120773,ida / "Rao, Raj",rr,48120774,`, NAMES],
    ['students who haven’t linked an account', `${HEAD} / 陈静,,, / 刘子轩,,,`, '陈静; 刘子轩'],
    [
      'addresses as identifiers',
      `${HEAD} / ida@x.edu,im,48120773,Ida Moss / raj@x.edu,rr,48120774,`,
      'Ida Moss ida@x.edu; raj@x.edu raj@x.edu',
    ],
    ['IDs as identifiers', `${HEAD} / 7001,im,48120773,Ida Moss / 7002.0,,,`, 'Ida Moss 7001; 7002 7002'],
    [
      'logins as identifiers',
      `${HEAD} / imoss,im,48120773,Ida Moss / rrao,rr,48120774,`,
      'Ida Moss ~imoss; rrao ~rrao',
    ],
    [
      'identifiers of several kinds',
      `${HEAD} / 7001,im,48120773,Ida Moss / 7002,rr,48120774,Raj Rao / Al Bo,ab,48120775,al`,
      `${TWO}; Al Bo`,
      '',
      '4 no-id',
    ],
    [
      'an assignment’s grades',
      'assignment_name,github_username,roster_identifier,student_repository_name / lab,im,Ida Moss,lab-im / lab,rr,Raj Rao,lab-rr',
      NAMES,
    ],
    ...['.', '-', '...', '🦊', 'N/A', '\u3164', 'Raj '.repeat(20)].map((profile): Case => [
      `the identifier stands in for the profile name “${profile}”`,
      `${HEAD} / 7001,im,48120773,Ida Moss / 7002,rr,48120774,${profile}`,
      'Ida Moss 7001; 7002 7002',
    ]),
    ...['Dev | Coffee, Cats', 'Total', 'Test Student', 'raj2004', 'Raj (on leave)', 'Raj <r@x.io>', 'Raj 20040101'].map(
      (profile): Case => [
        `the profile name “${profile}” is taken as it is`,
        `${HEAD} / imoss,im,48120773,Ida Moss / albo,ab,48120775,Al Bo / rrao,rr,48120774,"${profile}"`,
        `Ida Moss ~imoss; Al Bo ~albo; ${profile} ~rrao`,
      ],
    ),
    ...[
      ['Paz, Hugo-1', 'Hugo Paz-1'],
      ['Vega Soto, Marta (03)', 'Marta Vega Soto (03)'],
      ['Vega, Marta (Lab A, Tue)-2', 'Marta Vega (Lab A, Tue)-2'],
      ['Vega, Marta [101]', 'Marta Vega [101]'],
      ['Paz, Hugo, Jr.-1', 'Hugo Paz Jr.-1'],
      ['陈, 静-1', '陈静-1'],
    ].map(([identifier, name]): Case => [
      `the suffix of “${identifier}” stays at the end`,
      `${HEAD} / "Paz, Hugo",,, / Ida Moss,,, / "${identifier}",,,`,
      `Hugo Paz; Ida Moss; ${name}`,
    ]),
    [
      'an address that was listed twice',
      `${HEAD} / ida@x.edu,im,48120773,Ida Moss / ida@x.edu-1,im,48120773,Ida Moss`,
      'Ida Moss ida@x.edu',
      '3 duplicate',
    ],
    [
      'a number after a name in another list',
      'Name,ID / "Moss, Ida (2)",7001 / "Rao, Raj (Roy)",7002',
      'Ida Moss (2) 7001; Raj (Roy) Rao 7002',
    ],
    ['GitHub’s number in another list', 'Name,GitHub ID / Ida Moss,48120773 / Raj Rao,48120774', NAMES],
  ]);

  test('the instructor can still choose the names of the profiles', () => {
    const roster = parseRoster(`${HEAD}\nTeam Red,im,48120773,Ida Moss`, { chosen: new Map([[3, 'name']]) });
    expect(summary(roster)).toBe('Ida Moss');
  });
});

describe('parsing lists with comments and logins', () => {
  const BOTH = 'Ida Moss 7001 ~imoss; Raj Rao 7002 ~rrao';
  const ROWS = '7001,Ida Moss,imoss / 7002,Raj Rao,rrao';
  reads([
    ...['# Field order: ', '#Fields:', '// columns: ', '% Export = ', '; format: ', 'Columns: ', '# 字段：', '# '].map(
      (label): Case => [`headings after “${label}”`, `${label}student_id,name,user_id / ${ROWS}`, BOTH],
    ),
    ['a label inside quotation marks', `"# Field order: student_id","name","user_id" / ${ROWS}`, BOTH],
    ['a label before a name and a section', '# Fields: name,section / Ida Moss,A', 'Ida Moss §A'],
    [
      'comments with commas around the headings',
      `# Spring, room 2 / # Field order: student_id,name,user_id / # Late adds, see below / ${ROWS}`,
      BOTH,
      '1 no-student; 3 no-student',
    ],
    [
      'a comment that mentions names above plain headings',
      '# Sorted by: last name, first name / Name,ID / Ida Moss,7001 / Raj Rao,7002',
      TWO,
      '1 no-student',
    ],
    ['logins before the IDs', 'User ID,Name,Numeric ID / imoss,Ida Moss,7001 / rrao,Raj Rao,7002', BOTH],
    ['logins as the only IDs', 'User ID,Name / imoss,Ida Moss', 'Ida Moss imoss'],
    ['Submitty’s class list', 'imoss,Ida,Moss,ida@x.edu,1 / rrao,Raj,Rao,raj@x.edu,1', MAILS],
  ]);
});

describe('IDs that were treated as numbers', () => {
  test.each([
    '40112873.0',
    '40112873.000',
    '40112873,00',
    '40112873.',
    '40,112,873',
    '40,112,873.00',
    '40.112.873,0',
    '40 112 873',
    '40’112’873',
    '4,01,12,873',
    '4.0112873E+07',
    '4.0112873E7',
    '4.011287300000000000e+07',
  ])('%s is read as 40112873, under any heading or none', (written) => {
    for (const head of ['Name\tStudent ID\n', 'Name\tRef\n', 'Nimi\tTunnus\n', ''])
      expect(summary(parseRoster(`${head}Ida Moss\t${written}`))).toBe('Ida Moss 40112873');
  });

  reads([
    [
      'pandas’s index and missing values',
      ',Name,Ref / 0,Ida Moss,7001.0 / 1,Raj Rao,7002.0 / 2,Al Bo,<NA>',
      `${TWO}; Al Bo`,
      '',
      '4 no-id',
    ],
    ['under “Student”', 'Student,Who / 7001.0,Ida Moss / 7002.0,Raj Rao', TWO],
    ['as usernames', 'Name,Username / Ida Moss,7001.0', 'Ida Moss ~7001'],
    ['rounded by pandas', 'Name,Ref / Ida Moss,4.011287e+07', 'Ida Moss', '', '2 rounded-id'],
    ['an ID with an E in it', 'Name,ID / Ida Moss,2E401', 'Ida Moss 2E401'],
    [
      'marks and money are no IDs',
      'Name,Quiz,GPA,Balance / Ida Moss,100.0,3.125,1250.00 / Raj Rao,110.0,3.850,1300.00',
      NAMES,
    ],
  ]);
});

describe('headings outweigh guesses from cells', () => {
  reads([
    [
      'UCSB eGrades',
      'Enrl Cd,Perm #,Student Last,Student First Middle,Email,Pronoun / 04128,A510232,LIND,NORA MAE,n@example.edu,She (She/Her/Hers)',
      'NORA MAE LIND A510232 n@example.edu',
    ],
    [
      'UCLA',
      'Term: 26F / Students: 2 / UID,Name,E-mail,Major,Classification,Grade Type,Status,Section / 123-456-701,"MOSS, IDA",ida@x.edu,Physics,Junior,LG,E,1A / 123-456-702,"RAO, RAJ, JR",raj@x.edu,History,Senior,LG,E,1B',
      'IDA MOSS 123-456-701 ida@x.edu §1A; RAJ RAO JR 123-456-702 raj@x.edu §1B',
      '1 no-student; 2 no-student',
    ],
    ['ids in groups of three, without headings', '123-456-701,Ida Moss', 'Ida Moss 123-456-701'],
    ['a UID without digits', 'Name,UID / Ida Moss,imoss', 'Ida Moss ~imoss'],
    ['such a UID beside an ID', 'Name,UID,ID / Ida Moss,imoss,7001', 'Ida Moss 7001 ~imoss'],
    ['LDAP', 'uid,cn,mail,employeeNumber / imoss,Ida Moss,ida@x.edu,7001', 'Ida Moss 7001 ida@x.edu ~imoss'],
    ['a permission is no Perm number', 'ID,Name,Perm / 7001,Ida Moss,Y / 7002,Raj Rao,N', TWO],
    ...['Preferred First Name', 'Former Last Name', 'Contact First Name'].map((other): Case => [
      `${other} before the student’s own`,
      `ID,${other},Student First Name,Student Last Name / 7001,Kim,Ida,Moss / 7002,,Raj,Rao`,
      TWO,
    ]),
    ...['Professor', 'Contact', 'Faculty', 'Pref', 'Chosen', 'Preferred'].flatMap((word): Case[] => [
      [`${word} First Name`, `ID,Name,${word} First Name / 7001,"Moss, Ida",Kim / 7002,"Rao, Raj",Jo`, TWO],
      [
        `${word} First Name and Last Name`,
        `ID,Student Name,${word} First Name,${word} Last Name / 7001,Ida Moss,Kim,Wu / 7002,Raj Rao,Jo,Li`,
        TWO,
      ],
    ]),
    ...['Last and First Name', 'Class List', 'Name on class list', 'Enrolled in this course'].map((heading): Case => [
      `names under ${heading}`,
      `${heading},Email / "Moss, Ida",ida@x.edu / "Rao, Raj",raj@x.edu`,
      MAILS,
    ]),
    ['选课学生', '选课学生,学号 / 陈静,7001 / 刘子轩,7002', CHINESE],
    ...['Gradescope Email', 'Teams Email', 'Email used for this course'].map((heading): Case => [
      `addresses under ${heading}`,
      `Name,Mentor Email,${heading} / Ida Moss,wu@x.edu,ida@x.edu / Raj Rao,li@x.edu,raj@x.edu`,
      MAILS,
    ]),
    [
      'Canvas’s class roster',
      'Student Name,Student ID,Student SIS ID,Email,Section Name / Ida Moss,5001,7001,ida@x.edu,A',
      'Ida Moss 7001 ida@x.edu #5001 §A',
    ],
    [
      'Canvas’s analytics',
      'Full name,Sortable name,Canvas user id,Overall course grade,Email,SIS Id / Ida Moss,"Moss, Ida",5001,90%,ida@x.edu,7001',
      'Ida Moss 7001 ida@x.edu #5001',
    ],
    ['Canvas’s groups', 'name,canvas_user_id,login_id / Ida Moss,5001,imoss', 'Ida Moss ~imoss #5001'],
    [
      'PeopleSoft',
      'CLASS_NBR,STRM,EMPLID,STUDENT_LAST,STUDENT_FIRST,Program and Plan / 4128,2268,7001,Moss,Ida,Arts - History',
      'Ida Moss 7001',
    ],
    [
      'Banner',
      'CRN,Student Name,Banner ID,Registration Status,Level / 41280,"Moss, Ida",B007001,**Web Registered**,Graduate',
      'Ida Moss B007001',
    ],
    [
      'Gradescope',
      'Name,Email,Status,Submission ID / Ida Moss,ida@x.edu,Graded,90011 / Raj Rao,raj@x.edu,Graded,90012',
      MAILS,
    ],
    ['学习通', 'UID,学生姓名,学号/工号,院系 / 90011,陈静,7001,数学学院 / 90012,刘子轩,7002,物理学院', CHINESE],
    ['教务系统', '课程代码,专业,学生学号,学员姓名 / 4128,数学,7001,陈静 / 4129,物理,7002,刘子轩', CHINESE],
    ['a school’s own name for its ids', 'Ref,Name,BUID / 4128,Ida Moss,7001 / 4129,Raj Rao,7002', TWO],
    ['a team member is no team', 'Team Member,Code / Ida Moss,7001 / Raj Rao,7002', TWO],
    ['a legal name beside a preferred one', 'Student Preferred Name,Student Legal Name / Idy,Ida Moss', 'Ida Moss'],
    ['a candidate is no date', 'Candidate,Candidate No / Ida Moss,7001 / Raj Rao,7002', TWO],
    ['any word before a part of a name', 'Scholar Last Name,Scholar First Name / Moss,Ida / Rao,Raj', NAMES],
    ['both parts in one heading', '"Last/First Name",ID / "Moss, Ida",7001 / "Rao, Raj",7002', TWO],
    [
      'an advisor’s name and address',
      'Advisor Last Name,Advisor Email,Who,Campus Email / Wu,wu@x.edu,Ida Moss,ida@x.edu / Li,li@x.edu,Raj Rao,raj@x.edu',
      MAILS,
    ],
    ['no names at all', 'Email,Pronouns,Major,College / ida@x.edu,Any,Art History,Kings', 'ida@x.edu ida@x.edu'],
    ['pronouns without headings', 'Moss,Ida,She (She/Her) / Rao,Raj,He (He/Him)', NAMES],
  ]);
});

describe('a heading is read by its words', () => {
  reads([
    ...[
      'Learner Last,Learner First MI',
      'Student Last Name (Legal),Preferred First',
      'Pupil Surname,Given Name(s)',
      'Student Name (Last),Student Name (First)',
      'Last Name of Student,First Name of Student',
      'LAST_NAME,STU_FRST_NM',
      'studentLastName,studentFirstName',
      'STUDENTLASTNAME,STUDENTFIRSTNAME',
      'Scholar Last,Scholar First',
      'Family,Given',
      'Last Name:,First Name:',
      'Surname,Other Names',
      'What is your surname?,What is your first name?',
      'Nom de l’étudiant,Prénom de l’étudiant',
      'Apellido Paterno,Nombre del alumno',
      '姓 Surname,名 Given name',
    ].flatMap((headings): Case[] => [
      [headings, `${headings} / Moss,Ida / Rao,Raj`, NAMES],
      [
        `${headings}, among columns that only sound like them`,
        `Last Access,First Term,Instructor Last Name,Parent First Name,First Name (Guardian),Course Name,Advisor Email,${headings},Username,Student E-mail Address / Never,Fall,Wu,Kim,Al,Paxos,wu@x.edu,Moss,Ida,imoss,ida@x.edu / Today,Spring,Li,Jo,Bo,Raft,li@x.edu,Rao,Raj,rrao,raj@x.edu`,
        'Ida Moss ida@x.edu ~imoss; Raj Rao raj@x.edu ~rrao',
      ],
    ]),
    ...['Name of Pupil', 'Learner Last/First MI', 'Name (surname in capitals)'].map((heading): Case => [
      `whole names under ${heading}`,
      `${heading} / "Moss, Ida" / "Rao, Raj"`,
      NAMES,
    ]),
    ...['学生姓名', '考生姓名', '您的姓名（必填）', '學員姓名'].map((heading): Case => [
      `Chinese names under ${heading}`,
      `班主任姓名,姓名（家长）,${heading} / 王芳,陈刚,陈静 / 李强,刘洋,刘子轩`,
      '陈静; 刘子轩',
    ]),
    ['a legal name after a preferred one', 'Pref First,First (Legal),Last / Idy,Ida,Moss / RR,Raj,Rao', NAMES],
    ['whole names beside one part', 'Who,ID,Learner First / Ida Moss,7001,Ida / Raj Rao,7002,Raj', TWO],
    [
      'other columns that end in such a word',
      'Paid First,Family,Surname,Name / Y,Red,Moss,Ida / N,Blue,Rao,Raj',
      NAMES,
    ],
    ['a student called Last is no heading', 'James Last / Ruth First', 'James Last; Ruth First'],
    [
      'a title that mentions names is no heading',
      'Sorted by last name, first name / Name,ID / Ida Moss,7001 / Raj Rao,7002',
      TWO,
      '1 no-student',
    ],
  ]);
});

describe('warnings about a missing first or last name', () => {
  const BOTH = '2 half-name; 3 half-name';
  reads([
    ['only last names', 'Learner Last,First Term / Moss,Fall / Rao,Spring', 'Moss; Rao', '', BOTH],
    ['only first names', 'First Name,Parent Surname / Ida,Wu / Raj,Li', 'Ida; Raj', '', BOTH],
    ['a middle name is not the rest', 'Surname,Middle Name / Moss,Mae / Rao,Dev', 'Moss; Rao', '', BOTH],
    ['the rest under an unknown heading', 'Name,Sukunimi / Ida,Moss / Raj,Rao', 'Ida; Raj', '', BOTH],
    ['one part under an unknown word', 'Scholar Last,ID / Moss,7001 / Rao,7002', 'Moss 7001; Rao 7002', '', BOTH],
    ['one empty cell', 'Last,Preferred First / Moss,Ida / Rao,', 'Ida Moss; Rao', '', '3 half-name'],
    ['but not a list of short names', 'Name,ID / Ida,7001 / Raj,7002', 'Ida 7001; Raj 7002'],
  ]);

  test('choosing the column of first names gives whole names, and clears the warning', () => {
    const roster = parseRoster('Surname,Etunimi\nMoss,Ida\nRao,Raj', { chosen: new Map([[1, 'first']]) });
    expect([summary(roster), told(roster.doubts)]).toEqual([NAMES, '']);
  });
});

describe('parsing students’ names', () => {
  reads([
    ['Japanese', '名字,名前 / 田中,さくら / 佐々木,健', '田中さくら; 佐々木健'],
    ['Korean', '성,이름,학번 / 김,민준,7001', '김민준 7001'],
    ['split Chinese names without headings', '陈\t静\t7001 / 刘\t子轩\t7002', CHINESE],
    ['whole Chinese names beside a class', '陈静,一班,7001 / 刘子轩,二班,7002', CHINESE],
    ['a name beside a surname', 'Name,Surname / Ida,Moss / Raj,Rao', NAMES],
    ['a whole name beside a surname', 'Name,Surname / Ida Moss,Moss / Raj Rao,Rao', NAMES],
    ['a nickname beside both parts', 'Nickname,First,Last / Idy,Ida,Moss / RR,Raj,Rao', NAMES],
    ['last and first without headings', 'Moss,Ida,7001 / Rao,Raj,7002', TWO],
    ['qualified headings', 'Team,Legal Name,Uni ID / Red Team,Ida Moss,7001 / Blue Team,Raj Rao,7002', TWO],
    ['Chinese names between spaces', '陈静 刘子轩 王芳', '陈静; 刘子轩; 王芳'],
    ['French', 'Nom;Prénom / Moss;Ida / Rao;Raj', NAMES],
    ['unknown headings', 'Etunimi;Sukunimi;Numero / Ida;Moss;7001 / Raj;Rao;7002', TWO],
    ['some with the last name first', 'Name / Moss, Ida / Raj Rao / Al Bo, Jr.', `${NAMES}; Al Bo, Jr.`],
    ['two family names first', 'García López, Ana / Rao, Raj', 'Ana García López; Raj Rao'],
    ['one line of names', '陈静、刘子轩、王芳', '陈静; 刘子轩; 王芳'],
    ['the recipients of an email', '"Moss, Ida" <ida@x.edu>; Raj Rao <raj@x.edu>', MAILS],
    ['only addresses', 'ida@x.edu / raj@x.edu', 'ida@x.edu ida@x.edu; raj@x.edu raj@x.edu'],
    ['spaces between columns', 'Student ID  Name / 7001 Ida Moss / 7002   Raj Rao', TWO],
    ['a stray quotation mark', 'Name,ID / "Ida Moss,7001 / Raj Rao,7002', TWO],
    ['a space before a quoted cell', 'ID, Name / 7001, "Moss, Ida" / 7002, "Rao, Raj"', TWO],
    ['each line in one cell', '"Name,ID" / "Ida Moss,7001" / "Raj Rao,7002"', TWO],
    ['a comma that shifts the columns', 'Name,ID / Moss, Ida,7001', 'Moss Ida', '', '2 extra-cells'],
    ['letters lost in an earlier save', 'Name / Zo? Moss / JÃ¶rg', 'Zo? Moss; JÃ¶rg', '', '2 garbled; 3 garbled'],
  ]);
});

describe('parsing students’ IDs', () => {
  reads([
    ['namesakes are two students', '姓名,学号 / 陈静,7001 / 陈静,7002', '陈静 7001; 陈静 7002'],
    ['namesakes without ids are, too, with a warning', 'Ann / ＡＮＮ', 'Ann; ＡＮＮ', '', '2 namesake'],
    [
      'a repeated student counts once',
      'Name,ID / Ida Moss,7001 / ida moss,7001 / Raj Rao,7001',
      'Ida Moss 7001; Raj Rao 7001',
      '3 duplicate',
      '2 shared-id; 4 shared-id',
    ],
    [
      'two students with one address',
      'Name,ID,Email / Ida Moss,7001,home@x.edu / Raj Moss,7002,Home@x.edu',
      'Ida Moss 7001 home@x.edu; Raj Moss 7002 Home@x.edu',
      '',
      '2 shared-id; 3 shared-id',
    ],
    ['placeholders are no ids', 'Name,ID / Ida Moss,N/A / Raj Rao,N/A', NAMES],
    [
      'rounded',
      'name;student id / Ida Moss;2.02601E+11 / Raj Rao;2,02601E+11',
      NAMES,
      '',
      '2 rounded-id; 3 rounded-id',
    ],
    [
      'rounded, without headings',
      'Ida Moss,2.02601E+11 / Raj Rao,2.02601E+11',
      NAMES,
      '',
      '1 rounded-id; 2 rounded-id',
    ],
    ['formatted as numbers', 'Name;ID / Ida Moss;7001.0 / Raj Rao;7.002E+03', TWO],
    ['with thousands separators', 'Name;ID / Ida Moss;7 001 / Raj Rao;7.002', TWO],
    ['spreadsheet errors', 'Name,ID / Ida Moss,#DIV/0! / Raj Rao,#N/A', NAMES],
    ['short ones under a clear heading', 'Name,Student ID / Ida Moss,1 / Raj Rao,2', 'Ida Moss 1; Raj Rao 2'],
    ['in the name’s cell', 'Ida Moss (260001) / 陈静260002', 'Ida Moss 260001; 陈静 260002'],
    ['protected as text', 'Name,ID / Ida Moss,="007001" / Raj Rao,\'007002', 'Ida Moss 007001; Raj Rao 007002'],
    ['full-width', '姓名，学号 / 陈静，７００１ / 刘子轩，７００２', CHINESE],
    [
      'too long, or not an address',
      `Name,ID,Email / Ida Moss,${'7'.repeat(41)},ida`,
      'Ida Moss',
      '',
      '2 long-id; 2 bad-email',
    ],
  ]);
});

test('400 students are read, and more are too many', () => {
  const list = (length: number): string => Array.from({ length }, (_, i) => `Player ${i + 1}`).join('\n');
  expect(parseRoster(list(400))).toMatchObject({ students: { length: 400 }, tooMany: false });
  expect(parseRoster(list(401)).tooMany).toBe(true);
});

test('a student stored under a Canvas ID is matched on a later upload with real IDs, but only if the name agrees', () => {
  const before = parseRoster('Student Name,Student ID\nIda Moss,5001\nRaj Rao,5002').students;
  const { students } = parseRoster('Student Name,Student ID,Student SIS ID\nIda Moss,5001,7001\nKim Wu,5002,7002');
  expect(rosterChange(before, students, 'add').roster.map(({ id }) => id)).toEqual(['7001', '5002', '7002']);
});
