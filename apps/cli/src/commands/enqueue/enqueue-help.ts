/** The text below the options of `spool enqueue --help`. */
export const enqueueHelp = `
Examples:
  spool enqueue orders '{"step":"charge"}' --thread customer-42
  spool enqueue orders '{"id":1541815603606036481,"price":19.90}' --exact-numbers
  spool enqueue orders --file orders.ndjson --dedup-prefix import-7-
  psql … | spool enqueue orders --tasks          each line: { "payload": …, "threadId": …, "dedupKey": … }
  spool enqueue orders --tasks --file dead.csv   a file of spool dead export
  spool enqueue orders --array < orders.json
  spool enqueue orders --rows --thread-from customer --file orders.csv
  spool enqueue invoices --file march.ndjson --join '{"queue":"mail","payload":{"month":3}}'

Batches:
  By default, each line of the input is the JSON payload of one task. The
  command sends the tasks in batches of up to 1,000 tasks and 8 MiB, and Spool
  accepts or refuses each batch as a whole. An input of more than 8 MiB gets
  batches of 1 MiB, unless it is an export. Only one batch is in memory, so a
  file can have any size. At Spool's rate limit, the command waits and then
  continues.

Invalid lines:
  The command checks the whole file before it sends anything. A pipe can be read
  only once, so the command enqueues its lines up to the first invalid line, and
  then stops. With --keep-going, the command still exits with 2 if any line was
  invalid. JSON that spans several lines is refused as a whole.

  The input must be UTF-8, with or without a byte order mark, and have no NUL
  character. Lines end with LF or CR LF. JSON cannot have duplicate keys,
  comments or trailing commas.

Repeating an import:
  If an import stops early, the command prints the --skip with which to
  continue. Skipped lines are neither checked nor sent. With --dedup-prefix,
  Spool skips the tasks that it already has, within the queue's dedup window. If
  a line differs from the same line of the earlier run, the command names it and
  stops.

Whole tasks (--tasks):
  A whole task is an object with a payload and options such as threadId. With
  --tasks, the input is JSON Lines, an export of dead tasks, or CSV with a
  payload column. With --array as well, the input is one array of whole tasks.
  If a task has its own ttlMs or expiresAt, neither --ttl nor --expires-at
  applies to that task. The command suggests --tasks if a payload looks like a
  whole task, and --array if the only line of the input is an array.

Exports of dead tasks:
  --tasks recognises an export by the field diedAt, or in CSV also by
  enqueuedAt. It enqueues copies without their scheduled times or attempt
  counts, and keeps the exact numbers of an export that has diedAt. It warns if
  the queue shares its threads with other queues.

  The tasks of each thread are enqueued in the order in which they first ran. To
  choose the order yourself, remove the field history. The command sorts only
  within each batch, and warns if one of the last 100,000 threads ends up out of
  order.

CSV with --rows:
  The first row is the header, which the command prints. Every other row becomes
  a task, and every cell becomes a string, even if it looks like a number.
  In all CSV files, cells can be separated by commas, semicolons, tabs or |.
  Put no spaces outside the quotes of a cell. Spaces before a cell are allowed
  with --tasks, and with --rows if the header has them too. A quoted cell of
  several lines must end with its quote.

  The command refuses a header of only numbers, dates, UUIDs, URLs or e-mail
  addresses, unless --thread-from names one of its columns. With that option,
  the header may also stand below a title that has fewer cells.

  To remove notes above the header, delete them, or pipe the file through
  tail -n +4 for three lines. --skip does not move the header. A row has no
  thread of its own if its cell of --thread-from is empty, NULL, null or \\N.

Rows of CSV that are no data:
  These rows are invalid lines. If one is a task, move it to another place.
  - A first row of dashes, or of units such as $ or kg above numbers.
  - A last line that counts the rows, such as (2 rows).
  - A last row of totals. It has the sum of a column, within a cent for each
    row, and its first cell is empty, or begins or ends with a label such as
    Total. A sum of three or more rows and significant digits needs no label if
    only this row leaves some column empty.

CSV with --tasks:
  Each column is a field of the task, such as payload, threadId (or thread),
  scheduledAt or dedupKey. The command ignores other columns, and warns about
  them. A tags cell contains one tag or a JSON array of tags. A payload cell
  contains JSON or plain text. The command refuses a cell that is not valid JSON
  but looks like an object, a number or a boolean, such as {a:1}, 007 or TRUE.
  In the other columns, NULL, null and \\N count as empty, except in an export.

Numbers as thread ids and keys:
  Spool compares thread ids as text, so 1042, 1042.0 and 1,042 are three
  threads. The command warns if the input spells one number in several ways in
  its thread ids, limit keys or dedup keys. Use --dry-run to see the warnings
  before anything is enqueued. The command compares each number with at least
  the last 100,000 distinct numbers, and reports up to 10 cases.

Joins (--join):
  The command prints the id of the join. The whole input must fit into one batch
  of at most 1,000 tasks and 8 MiB. If any line is invalid, the command sends
  nothing, even when the input is a pipe.`;
