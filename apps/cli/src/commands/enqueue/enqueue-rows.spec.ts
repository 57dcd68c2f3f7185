import { Readable } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { readRowsAsPayloads } from './enqueue-rows.js';

const read = async (text: string, threadColumn?: string) => {
  const bytes = Readable.from([...Buffer.from(text)].map((byte) => Buffer.of(byte)));
  const results: unknown[] = [];
  for await (const item of readRowsAsPayloads(bytes, threadColumn, {
    note: () => undefined,
    warn: (warning) => results.push(warning),
  }))
    results.push(item.issue === undefined ? JSON.parse(item.text) : `${item.number}: ${item.issue}`);
  return results;
};

describe('The rows of CSV as payloads', () => {
  it.each([
    ['commas', 'customer,sum\n007,"1,50"'],
    ['semicolons', '\ufeffcustomer;sum\r\n007;1,50\r\n;\r\n'],
    ['tabs and an empty column', 'customer\tsum\t\n007\t1,50\t\n'],
    ['a line that names the delimiter', 'sep=|\ncustomer|sum\n007|1,50\n'],
    ['spaces behind commas', 'customer, sum\n007, "1,50"'],
    ['a title', 'Orders, May\n\ncustomer;sum\n007;1,50\n'],
    ['a second header', 'customer;sum\n\ufeffcustomer;sum\n007;1,50\n'],
  ])('are texts in a file with %s', async (_, text) => {
    expect(await read(text, 'Customer')).toEqual([
      { threadId: '007', payload: { customer: '007', sum: '1,50' } },
    ]);
  });

  it('keep the spaces of a cell, and the quotes within it', async () => {
    expect(await read('a,b\r x ,5" disk\n')).toEqual([{ payload: { a: ' x ', b: '5" disk' } }]);
  });

  it.each(['"Hello" ', ' "Hello"', '"Hello"\n', 'a, "b" ,c'])('keep the quoted text %j', async (b) => {
    expect(await read(`a,b\r\n1,"${b.replaceAll('"', '""')}"\r\n`)).toEqual([{ payload: { a: '1', b } }]);
  });

  it('keep their line numbers below a title', async () => {
    expect(await read('"Orders\r\nof May"\r\n\r\na,b\r\n1\r\n', 'a')).toEqual([
      expect.stringContaining('5: The row has fewer cells'),
    ]);
  });

  it('have no thread without a column or a value for it', async () => {
    expect(await read('name\nAnn\na;b\n')).toEqual([
      { payload: { name: 'Ann' } },
      { payload: { name: 'a;b' } },
    ]);
    expect(await read('a,b\n,1\n', 'a')).toEqual([
      expect.stringContaining('Line 2 has no a.'),
      { payload: { a: '', b: '1' } },
    ]);
  });

  it.each([
    ['a,b\n1\n', '2: The row has fewer cells'],
    ['a,b\n1, "x"\n', '2: A cell has spaces outside'],
    ['a,b\r\n"x" ,1\r\n', '2: A cell has spaces outside'],
    ['a,b,c\n1, "Smith, J"\n', '2: A cell has spaces outside'],
    ['Orders\na;b\n', '2: The row has more cells'],
    ['Orders,\na,b\n', '2: Column 2 has no name'],
  ])('are not misread from %j', async (text, issue) => {
    expect(await read(text)).toEqual([expect.stringContaining(issue)]);
  });

  const issuesOf = async (text: string) => (await read(text)).filter((result) => typeof result === 'string');

  it.each([
    [
      'id,name,city,sum,note\n1,Ann,Ulm,1200.10,a\n2,Bob,Hof,119.30,b\nTotal,,,1319.40,\n',
      '4: .*totals.* sum',
    ],
    ['name;city;sum\nAnn;Ulm;1.200,10 €\nBob;Hof;-0,10 €\nSumme;;1.200,00 €\n;;\n', '4: .*totals'],
    ['name,sum\nAnn,"$1,200.10"\nBob,$5\n,"$1,205.10"', '4: .*totals'],
    ['name,sum\nAnn,10\nBob,25\nTotal,35\n', '4: .*totals'],
    ['id,name,sum\n1,Ann,10\n2,Bob,25\n,Total,35\n', '4: .*totals'],
    ['id,name,sum\n1,Ann,10\n2,Bob,25\n,All customers,35\n', '4: .*totals'],
    ['id,name,unit,sum\n1,Ann,EUR,10\n2,Bob,EUR,25\n,,EUR,35\n', '4: .*totals'],
    ['note,name,sum\n,Ann,10\n,Bob,25\n,Total général,35\n', '4: .*totals'],
    ['name,sum\nAnn,4\nBob,5\n,9\nname,sum\nCid,1\n', '4: .*totals'],
    ...[
      'Invoice total,,1319.40',
      'Invoice total (EUR):,DE,1319.40',
      'Rechnungssumme,DE,1319.40',
      '** Total **,DE,1319.40',
      'All,,1319.40',
      '3 payees,,"$1,319.40"',
      'Total,,1319.41',
      'All,,1319.37',
      'NULL,NULL,1319.40',
    ].map((last) => [`name,land,sum\nAnn,DE,1000.10\nBob,FR,200\nCid,DE,119.30\n${last}\n\n`, '5: .*totals']),
    ['name;land;sum\nAnn;DE;1.000,10 €\nBob;FR;200,00 €\nCid;DE;119,30 €\nAlle;;1.319,41 €', '5: .*totals'],
    ['name\tshare\nAnn\t0.33\nBob\t0.33\nCid\t0.33\nTotal\t1.00', '5: .*totals'],
    ['mail\na\nb\n(2 rows)\n\n', '4: .*number of rows'],
    ['mail\na\n(1 row)\n', '3: .*number of rows'],
    ['mail\n(0 rows)\n', '2: .*number of rows'],
    ['mail\na\n(7 rows)\n', '3: .*number of rows'],
    ['mail\na\nb\n(2 Zeilen)\n', '4: .*number of rows'],
    ['mail\r\na\r\nb\r\n\r\n(2 rows affected)\r\n', '5: .*number of rows'],
    ['mail\na\n(1 row(s) affected)\nmail\nb\n', '3: .*number of rows'],
    ['id|name\n1|a\n2|b\n(2 rows)\n', '4: .*number of rows'],
    ['id,name\n1,a\n2,b\n(2 rows),\n', '4: .*number of rows'],
    ['id,name\n--,----\n1,a\n', '2: .*dashes'],
    ['x;name\n-;----\n1;a\n', '2: .*dashes'],
    [' mail \n------\n a\n', '2: .*dashes'],
    [' id | name \n----+------\n  1 | a\n', '2: .*dashes'],
    ['| id | name |\n|---|:--:|\n| 1 | a |\n', '2: .*dashes'],
    ['id,name,city,sum,note\n,,,$,\n1,Ann,Ulm,12.50,a\n', '2: .*units'],
    ['area,weight\nm2,[kg]\n1,2\n3,\n', '2: .*units'],
  ])('leave out the totals or the units of %j', async (text, issue) => {
    expect(await issuesOf(text)).toEqual([expect.stringMatching(issue)]);
  });

  it.each([
    '2025,2026,name\n1,2,Ann\n',
    'name,count\nAnn,4\nBob,5\nCid,9\n',
    'id,name,note\n1,Ann,a\n2,Bob,b\n3,Cid,\n',
    'name,count,note\nAnn,4,a\nBob,5,b\nCid,9,\nDan,1,c\n',
    'name,count,note\nAnn,0,a\nBob,0,b\nCid,0,\n',
    'name,count,note\nAnn,1,a\nBob,1,b\nCid,2,\n',
    'name,count,kind\nAnn,1,a\nBob,1,b\nSummer,2,total\n',
    'name,land,sum\nAnn,DE,10.10\nBob,FR,20.20\nTotal Wine & More,,31.30\n',
    'name,land,sum\nAnn,DE,10.10\nBob,FR,20.25\nCid,,30.35\n',
    'name,land,sum\nAnn,DE,100.00\nBob,FR,200.00\nCid,DE,150.00\nDan,,450.00\n',
    'name,land,sum\nAnn,,101\nBob,FR,202\nCid,DE,150\nDan,,453\n',
    'name,land,sum\nAnn,DE,101\nBob,FR,202\nCid,DE,150\nDan,DE,453\n',
    'name,land,sum\nAnn,DE,1.10\nBob,FR,2.20\nCid,DE,3.30\nDan,,6.64\n',
    'name,land,sum\nAnn,DE,1.200\nBob,FR,2.300\nCid,DE,1.000\nDan,,4.520\n',
    'name,rate\nAnn,0.01\nBob,0.02\nCid,0.01\nTotal Wine,0.02\n',
    'name,discount,phone\nAnn,0,555-1\nBob,19.99,555-2\nCy,0,555-3\nDi,0,555-4\nEd,19.99,\n',
    'order,shipping,coupon\nA1,0.00,X\nA2,0.00,Y\nA3,4.95,Z\nA4,4.95,NULL\n',
    'entry,amount,cleared\na,49.99,y\nb,-49.99,y\nc,49.99,y\nd,49.99,\n',
    'name,count\nAnn,1\nBob,1\nOpossum,2\n',
    'name,count\nAnn,1\nBob,1\nNULL,2\n',
    'note\n(2 rows)\nb\n(2 rows)\nc\n',
    'note\na\n(12 eggs)\n',
    'note,name\na,b\n(1 row),c\n',
    'note,name\n-,-\na,b\n----,----\n',
    'name,sum\nAnn,n/a\nBob,5\n',
    'name,sum\nAnn,\n',
    'code\nabc\n123\n',
  ])('are all of %j, in their order', async (text) => {
    const rows = (await read(text)).map((result) => Object.values(result.payload).join());
    expect(rows).toEqual(text.trim().split('\n').slice(1));
  });

  it('leave out each line of a query that is no data', async () => {
    const text = 'name,sum\n----,---\nAnn,10\nBob,25\nTotal,35\n\n(3 rows affected)\n';
    expect(await read(text)).toEqual([
      expect.stringMatching(/^2: .*dashes/),
      { payload: { name: 'Ann', sum: '10' } },
      { payload: { name: 'Bob', sum: '25' } },
      expect.stringMatching(/^5: .*totals.* If it is a task, move it up/),
      expect.stringMatching(/^7: .*number of rows/),
    ]);
  });

  it.each(['NULL', 'null', '\\N', ' NULL '])(
    'have no thread for %j, which stays in the payload',
    async (a) => {
      expect(await read(`a,b\n${a},1\nNull,2\n`, 'a')).toEqual([
        expect.stringContaining('Line 2 has no a.'),
        { payload: { a, b: '1' } },
        { threadId: 'Null', payload: { a: 'Null', b: '2' } },
      ]);
    },
  );

  it('skip no row of data above one that has the name of the column', async () => {
    await expect(read('7,ann\n8,customer\n9,cid\n', 'customer')).rejects.toThrow('The columns are: 7, ann.');
  });

  it.each(['\n', '\r\n', '\r'])('are not joined by a stray quote, with the line end %j', async (end) => {
    const lines = (...rows: string[]) => ['id,name', ...rows, ''].join(end);
    await expect(read(lines('1,a', '2,"Big screen', '3,b', '4,27" screen', '5,c'))).rejects.toMatchObject({
      number: 3,
      message: expect.stringContaining('runs over several lines'),
    });
    const rows = await read(lines('1,"Big" Joe', `2,"a${end}27"" b"`, `"3${end}",27" screen`));
    expect(rows.map(({ payload }) => payload.name)).toEqual(['"Big" Joe', `a${end}27" b`, '27" screen']);
  });

  it.each([
    '1041',
    '7;7;-1.200,50 €;;1.2E+15',
    '2027-01-08T10:00:00Z,08.01.2027,1/8/27 9:30 AM,8-Jan-27,"January 8, 2027"',
    'ann@shop.example,+49 30 1234-5',
    'https://shop.example/a?b=c',
    '550e8400-e29b-41d4-a716-446655440000',
  ])('are refused without a header, if they begin with %s', async (row) => {
    await expect(read(`${row}\n${row}\n`)).rejects.toThrow('seems to have no header');
  });

  it('may have a header of numbers if --thread-from names one', async () => {
    expect(await read('1,2\na,b\n', '1')).toEqual([{ threadId: 'a', payload: { 1: 'a', 2: 'b' } }]);
  });

  it('are refused with a wrong header, or as JSON', async () => {
    await expect(read('```csv\na\n1\n```')).rejects.toThrow('code fence');
    await expect(read('a,a\n1,2')).rejects.toThrow('appears twice');
    await expect(read('a,b\n1,2', 'c')).rejects.toThrow('The columns are: a, b.');
    await expect(read('{"a":1,"b":2}')).rejects.toThrow('leave --rows out');
  });
});
