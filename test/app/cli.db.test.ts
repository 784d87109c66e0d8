import {spawnSync} from 'node:child_process'
import {copyFileSync, readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test from 'ava'
import {openDatabase, readConfig} from '#core'
import {readKeys} from '#lib'
import {parseSheets} from '#lib/sheets/parse'
import {addDays, fiscalYearEnd, fiscalYearOf} from '#thai'
import {encodeWindows874} from '../lib/sheets/parse/other-formats.ts'
import {dropTrailTriggers, recordTestEvents} from '../services/seals/support.ts'
import {depsWithDatabase} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../support/modules/personnel/personnel-file.ts'
import {setUpCommandLineRunner} from '../support/system/command-line.ts'

/** Runs a test on one database only, because a command's output does not depend on the database. */
const once = onceOf(test)

const workbook = 'src/example/data/officials-mukdahan.xlsx'

once('`token add` creates an API token and reports that the account’s owner is notified', async (t) => {
  const {run} = await setUpCommandLineRunner(t)
  await run('account', 'add', 'somsri', '--called', 'นางสมศรี ใจดี')
  const add = (areas: string) => run('token', 'add', 'somsri', '--name', 'รายงาน', '--areas', areas, '--json')
  const {json, err} = await add('personnel,audit')
  t.like(json(), {account: 'somsri', name: 'รายงาน', areas: ['personnel', 'audit'], access: 'read'})
  t.regex(String(json().token), /^mukda_[\w-]{43}$/)
  t.regex(err, /somsri ทราบที่หน้าแรก/)
  t.like(await add('integrity'), {code: 2, out: ''})
})

test.serial('the commands seed the units, import the personnel workbook and run the compliance check', async (t) => {
  const {run, folder} = await setUpCommandLineRunner(t)
  t.like((await run('seed', '--json')).json(), {added: 51, known: 0})
  t.like((await run('seed', '--json')).json(), {added: 0, known: 51})
  t.regex((await run('seed')).out, /มีอยู่แล้ว 51 หน่วย/)
  const imported = await run('import', 'officials', workbook, '--json')
  t.is(imported.code, 1)
  t.like(imported.json(), {read: 420, created: 390, changed: 0, unchanged: 0, refused: 30})
  const again = await run('import', 'officials', workbook, '--dry-run', '--json')
  t.like(again.json(), {read: 420, created: 0, changed: 0, unchanged: 390, refused: 30})
  const checked = await run('check', '--as-of', '2027-01-15', '--json')
  // Nothing is breached yet: the new audit unit's five yearly duties lie ahead, and its three auditors have until the
  // end of the year for their own duties.
  t.is(checked.code, 0)
  t.like(checked.json(), {
    asOf: '2027-01-15',
    subjects: 400,
    evaluations: 390 * 4 + 3 * 4 + 2 + 5,
    outcomes: {breached: 0},
  })
  // One of the officials entered service after this date.
  const before = await run('check', '--as-of', '2026-09-30', '--json')
  t.like(before.json(), {asOf: '2026-09-30', standing: false, evaluations: 389 * 4 + 3 * 4 + 2 + 6})
  t.regex(before.err, /30 กันยายน พ\.ศ\. 2569/)
  // Run a compliance check for today first. Yearly duties are tracked only from the first such check.
  const asOf = fiscalYearEnd(fiscalYearOf(String((await run('check', '--json')).json().asOf)))
  const until = addDays(asOf, 1)
  const ahead = await run('forecast', '--as-of', asOf, '--until', until, '--json')
  t.like(ahead.json(), {asOf, until})
  const ethics = (ahead.json().breaches as {rule: string}[]).find(({rule}) =>
    rule.endsWith('/code-of-ethics-acknowledged'),
  )
  t.like(ethics, {subject: 'auditor', breachedOn: until})
  t.is((await run('check', '--as-of', until, '--json')).code, 1)
  t.is((await run('forecast', '--as-of', '2027-01-15', '--until', '2027-01-14')).code, 2)
  t.like((await run('trail', 'verify', '--json')).json(), {ok: true, problems: []})
  const file = join(folder, 'out.xlsx')
  t.is((await run('export', 'officials', file)).code, 0)
  t.like((await run('import', 'officials', file, '--dry-run', '--json')).json(), {
    read: 390,
    unchanged: 390,
    refused: 0,
  })
})

once('an import dates its changes by `--since`, and replaces the current entries with `--correction`', async (t) => {
  const {run, folder} = await setUpCommandLineRunner(t)
  await run('seed')
  const file = join(folder, 'people.xlsx')
  async function bring(salary: number, ...more: string[]) {
    writeFileSync(file, await buildPersonnelWorkbook([personnelWorkbookRow(1, {salary})]))
    return (await run('import', 'officials', file, ...more)).code
  }
  async function exportOn(day: string) {
    const exported = join(folder, `${day}.xlsx`)
    await run('export', 'officials', exported, '--as-of', day)
    return JSON.stringify(await parseSheets(readFileSync(exported)))
  }
  t.is(await bring(25_000), 0)
  t.is(await bring(26_000, '--since', '2099-01-01'), 2)
  t.is(await bring(26_000, '--since', '2025-10-01', '--correction'), 2)
  t.is(await bring(26_000, '--since', '2025-10-01'), 0)
  t.is(await bring(26_500, '--correction'), 0)
  t.regex(await exportOn('2025-09-30'), /\b25000\b/)
  t.regex(await exportOn('2025-10-01'), /\b26500\b/)
})

once(
  'an import with ambiguous values exits with 1; an answers file resolves the values, and its answers are remembered unless it is a dry run',
  async (t) => {
    const {run, folder} = await setUpCommandLineRunner(t)
    await run('seed')
    const file = join(folder, 'people.xlsx')
    const answers = join(folder, 'answers.json')
    writeFileSync(
      file,
      await buildPersonnelWorkbook([personnelWorkbookRow(1, {unit: 'สสจ.'}), personnelWorkbookRow(2, {unit: 'สสจ.'})]),
    )
    const bring = (...more: string[]) => run('import', 'officials', file, '--json', ...more)
    const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
    writeFileSync(answers, '{')
    t.is((await bring('--answers', answers)).code, 2)
    writeFileSync(answers, encodeWindows874(JSON.stringify({'unit:สสจ': health})))
    t.is((await bring('--dry-run', '--answers', answers)).code, 0)
    const params = await bring()
    t.is(params.code, 1)
    t.like(params.json(), {questions: [{id: 'unit:สสจ', column: 'หน่วยงาน', value: 'สสจ.', choices: [health], rows: 2}]})
    t.like((await bring('--answers', answers)).json(), {created: 2})
    t.like((await bring()).json(), {unchanged: 2, questions: {length: 0}})
  },
)

once(
  '`rules eval` evaluates one rule or several without a database, and returns the results in input order',
  async (t) => {
    const {run, folder} = await setUpCommandLineRunner(t)
    const facts = join(folder, 'facts.json')
    // Windows PowerShell redirects output to a file in UTF-16.
    writeFileSync(facts, `\ufeff${JSON.stringify({birthDate: '1967-10-02', retiresOn: '2027-10-01'})}`, 'utf16le')
    const one = await run(
      'rules',
      'eval',
      'civil-service/retirement-date',
      '--as-of',
      '2027-01-15',
      '--facts',
      facts,
      '--json',
    )
    t.is(one.code, 1)
    t.like(one.json(), {rule: 'civil-service/retirement-date', outcome: 'breached'})
    const many = join(folder, 'many.json')
    const asOf = '2027-01-15'
    const id = 'interior/national-id-valid'
    writeFileSync(
      many,
      JSON.stringify([
        {rule: id, asOf, facts: {nationalId: '1234567890121'}},
        {rule: 'no/such', asOf, facts: {}},
      ]),
    )
    const answered = await run('rules', 'eval', '--facts', many, '--json')
    t.is(answered.code, 2)
    t.is(answered.json().length, 2)
    t.like(answered.json()[0], {rule: id, outcome: 'met'})
    t.like(answered.json()[1], {rule: 'no/such'})
    t.is((await run('rules', 'test')).code, 0)
  },
)

once('invalid arguments exit with 2 and print the correct usage', async (t) => {
  const {run} = await setUpCommandLineRunner(t)
  for (const args of [
    ['nonsense'],
    ['rules', 'eval'],
    ['check', '--as-of', 'tomorrow'],
    ['check', '--as-of', '2570-01-15'],
    ['forecast'],
    ['import', 'people', 'x'],
    ['seed', 'no-such-file.csv'],
  ]) {
    const {code, err, out} = await run(...args)
    t.is(code, 2, args.join(' '))
    t.is(out, '')
    t.regex(err, /npm run -s mukda --/)
  }
  t.is((await run('import', 'officials', 'no-such-file.xlsx')).code, 2)
})

once('`account add` prints a password setup link, and `account grant` assigns a role over a unit', async (t) => {
  const {run} = await setUpCommandLineRunner(t)
  await run('seed')
  const added = await run('account', 'add', 'somchai', '--called', 'สมชาย ใจดี', '--json')
  t.is(added.code, 0)
  t.regex(String(added.json().link), /\/links\/[\w-]{40,}$/)
  t.is((await run('account', 'add', 'Some Body', '--called', '')).code, 1)
  const granted = await run('account', 'grant', 'somchai', '--role', 'hr-officer', '--unit', 'จ.มห', '--json')
  t.like(granted.json(), {account: 'somchai', role: 'hr-officer', unit: 'จังหวัดมุกดาหาร'})
  t.like((await run('account', 'link', 'somchai', '--alone', '--json')).json(), {account: 'somchai', waits: false})
})

once('the command line prints Thai by default, and English when the .env file selects it', async (t) => {
  const {runIn, folder} = await setUpCommandLineRunner(t)
  t.regex((await runIn(folder, 'doctor')).out, /ฐานข้อมูล/)
  t.regex((await runIn(folder, 'trail', 'verify')).out, /^ตรวจสอบแล้ว \d+ เหตุการณ์ ไม่ผ่านการตรวจสอบ 0 รายการ\n$/)
  t.regex((await runIn(folder, '--help')).out, /^npm run demo:en$/m)
  const help = await runIn(folder, 'trail', '--help')
  t.regex(help.out, /^วิธีใช้: npm run -s mukda -- <คำสั่ง>.*\n {2}trail verify\n {6}ตรวจสอบว่าประวัติการดำเนินการ/)
  t.regex((await runIn(folder, 'check', '--all')).err, /^ใช้ตัวเลือก --all ไม่ถูกต้อง\n/)
  writeFileSync(join(folder, '.env'), 'MUKDA_LANG=en\n')
  // A process reads its language setting only once, so a new process is needed.
  const {out} = await (await setUpCommandLineRunner(t)).runIn(folder, 'doctor')
  t.regex(out, /database/i)
  t.notRegex(out, /ฐานข้อมูล/)
})

once(
  'an unknown unit type blocks the unit import until an answers file maps it, and the answer is saved',
  async (t) => {
    const {run, folder} = await setUpCommandLineRunner(t)
    const units = join(folder, 'units.csv')
    const answers = join(folder, 'answers.json')
    writeFileSync(units, 'ชื่อหน่วยงาน,สังกัด,กระทรวง,ประเภท\nจังหวัดก,,มท,จังหวัด\nคลังก,จังหวัดก,กค,ภูมิภาค\n')
    const params = await run('seed', units, '--json')
    t.is(params.code, 1)
    t.like(params.json(), {added: 0, questions: [{id: 'unitKind:ภูมิภาค', rows: 1}]})
    writeFileSync(answers, JSON.stringify({'unitKind:ภูมิภาค': 'agency'}))
    t.like((await run('seed', units, '--answers', answers, '--json')).json(), {added: 2})
    t.is((await run('seed', units)).code, 0)
    t.regex((await run('seed')).err, /เป็นของจังหวัดอื่น/)
  },
)

once(
  'given a saved hash of the audit trail, both `trail verify` and the standalone script detect that the trail was rewritten',
  async (t) => {
    const {runIn, folder, url} = await setUpCommandLineRunner(t)
    const trail = (...args: string[]) => runIn(folder, 'trail', ...args)
    const deps = depsWithDatabase(openDatabase(url), {
      keys: readKeys(readConfig({DATA_DIR: folder}).secretFile),
      modules: [],
    })
    t.teardown(() => deps.db.destroy())
    copyFileSync('bin/verify-trail.mjs', join(folder, 'verify.mjs'))
    const outsider = (...files: string[]) =>
      spawnSync(process.execPath, ['verify.mjs', ...files], {cwd: folder, encoding: 'utf8'})
    await recordTestEvents(deps, 3)
    t.like((await trail('seal', 'seal', '--json')).json(), {events: 3, number: 1})
    await recordTestEvents(deps, 1)
    t.like((await trail('export', 'first', '--json')).json(), {ok: true, seals: 2})
    const exported = readFileSync(join(folder, 'first'), 'utf8')
    t.notRegex(exported, /test\.mark|console:/)
    t.is(outsider('first', 'seal').status, 0)
    const spoilt = [
      [exported.replace(/ \w{64}/, ` ${'0'.repeat(64)}`), /seal 1: its events/],
      [exported.replace('sealed-at: 2', 'sealed-at: 1'), /seal 1: its signature.*\nseal 2: it does not follow/],
      [exported.slice(0, -98), /ends before/],
    ] as const
    for (const [text, why] of spoilt) {
      writeFileSync(join(folder, 'spoilt'), text)
      t.regex(outsider('spoilt').stdout, why)
    }

    await dropTrailTriggers(deps)
    const id = exported.slice(0, 26)
    await deps.db.updateTable('event').set({actor: 'คนอื่น'}).where('id', '=', id).execute()
    await deps.db.deleteFrom('trailSeal').execute()
    await trail('export', 'second')
    const verified = await trail('verify', '--against', 'seal')
    t.deepEqual([verified.code, verified.out.includes(id)], [1, true])
    t.is(outsider('second', 'seal').status, 1)
    t.true(outsider('second', 'first').stdout.includes(`event ${id}: altered`))
    t.is((await trail('verify', '--against', 'verify.mjs')).code, 2)
    t.is((await trail('verify', 'seal')).code, 2)
    t.is((await trail('seal', 'nowhere/seal')).code, 2)
  },
)
