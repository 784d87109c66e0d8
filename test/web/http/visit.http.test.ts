import {execFileSync} from 'node:child_process'
import {writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import test from 'ava'
import {newId} from '#lib'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'
import {tempFolder} from '../../support/system/folder.ts'

test('a language chosen in the page header lasts for the visit, until the account’s language is changed', async (t) => {
  const deps = await testDeps(t)
  const {cookie} = await createTestPerson(deps)
  const nobody = await serve(t, deps)
  const chosen = await nobody.as(cookie).get('/account?lang=en')
  const kept = /mukda_lang=en/.exec(chosen.headers.get('set-cookie') ?? '')?.[0]
  const visitor = nobody.as(`${cookie}; ${kept}`)
  t.regex((await visitor.get('/account')).text, /<html lang="en"/)
  t.regex((await visitor.get('/account?lang=th')).text, /<html lang="th"/)
  const own = await visitor.post('/account', {lang: 'th', submission: newId()})
  t.is(own.status, 303)
  t.regex(own.headers.get('set-cookie') ?? '', /mukda_lang=;/)
})

test('an upload with too many files is rejected with the names of the excess files', async (t) => {
  const deps = await testDeps(t)
  const client = (await serve(t, deps)).as((await createTestPerson(deps)).cookie)
  const body = new FormData()
  for (let at = 1; at <= 23; at++) body.append('files', new Blob(['x']), `ภาพ${at}.jpg`)
  const headers = {origin: client.url, cookie: client.cookie ?? '', accept: 'text/html'}
  const answer = await fetch(`${client.url}/account`, {method: 'POST', body, headers})
  t.is(answer.status, 413)
  t.regex(await answer.text(), /ไม่เกิน 20 ไฟล์.*ภาพ21\.jpg, ภาพ22\.jpg, ภาพ23\.jpg/)
})

test('units with the same name have distinct labels in the role assignment form', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  const admin = await createTestPerson(deps, {roles: ['administrator']})
  const {accountId} = await createTestPerson(deps)
  const page = await (await serve(t, deps)).as(admin.cookie).getJson(`/accounts/${accountId}/grants/new`)
  const labels = page.json().form.fields.unitId.options.map(({label}: {label: string}) => label)
  const shared = labels.filter((label: string) => label.startsWith('ฝ่ายบริหารทั่วไป'))
  t.true(shared.length > 1)
  t.is(new Set(labels).size, labels.length, shared.join())
})

onceOf(test)(
  'a .env file is read as Notepad and PowerShell save it: with a byte order mark, as UTF-16 or as ANSI',
  (t) => {
    const folder = tempFolder(t)
    const name = 'สำนักงานจังหวัดมุกดาหาร'
    const text = `OFFICE=${name}\r\nHOST=127.0.0.1\r\n`
    const ansi = Buffer.from([...text].map((letter) => letter.charCodeAt(0) - (letter >= 'ก' ? 0xd60 : 0)))
    const code = `import {loadEnvironment} from "${pathToFileURL('src/app/start.ts')}"; process.stdout.write(String(loadEnvironment().OFFICE))`
    for (const bytes of [Buffer.from(`\uFEFF${text}`), Buffer.from(`\uFEFF${text}`, 'utf16le'), ansi]) {
      writeFileSync(join(folder, '.env'), bytes)
      t.is(execFileSync(process.execPath, ['--input-type=module', '-e', code], {cwd: folder, encoding: 'utf8'}), name)
    }
  },
)
