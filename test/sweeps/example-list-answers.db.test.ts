// The lists of the example province answer an office's usual questions truthfully and in plain words.
import {readdirSync, readFileSync} from 'node:fs'
import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {translateStoredLabel} from '#core/i18n/stored-labels.ts'
import {serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {cellOf} from '../support/pages/list-rows.ts'
import {signedInClient} from '../support/people.ts'

const thai = translator('th')

async function signIn(t: ExecutionContext, account: string) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  return {deps, client: await signedInClient(deps, await serve(t, deps), account)}
}

test('a closed finding says after how many days it was closed', async (t) => {
  const {client} = await signIn(t, 'chief-auditor')
  const {items} = (await client.getJson('/audit/findings?state=closed')).json()
  t.true(items.length > 0)
  for (const item of items) t.regex(cellOf(item, 'issuedOn').lines[0]?.text ?? '', /^ยุติหลังจากแจ้ง [\d,]+ วัน$/)
  t.is(translator('en')('followUp.closedAfter', {days: 84}), 'Closed after 84 days')
})

test('the count by last training names the never trained as the list does', async (t) => {
  const {client} = await signIn(t, 'hr-head')
  const {summary} = (await client.getJson('/personnel/officials?countBy=lastTrainedOn')).json()
  t.is(summary.lines.at(-1).label, thai('roster.neverTrained'))
})

test('the example’s findings have categories, and nobody entered the service as a director', async (t) => {
  const {db} = await createSeededTestDeps(t, exampleProvince)
  t.deepEqual(await db.selectFrom('finding').select('title').where('category', 'is', null).execute(), [])
  const directors = await db
    .selectFrom('officialPosting as posting')
    .innerJoin('official', 'official.id', 'posting.officialId')
    .select(['posting.positionTitle', 'posting.validFrom'])
    .whereRef('posting.validFrom', '=', 'official.enteredOn')
    .where('posting.positionType', 'in', ['อำนวยการ', 'บริหาร'])
    .execute()
  t.deepEqual(directors, [])
})

test('no English message leaves the plural to the reader', (t) => {
  const files = readdirSync('src', {recursive: true, encoding: 'utf8'}).filter((file) => /messages.*\.json$/.test(file))
  t.deepEqual(
    files.filter((file) => /[a-z]\(e?s\)/.test(readFileSync(`src/${file}`, 'utf8'))),
    [],
  )
  const penalty = (months: number) =>
    translateStoredLabel(`ลงโทษตัดเงินเดือนร้อยละ 2 เป็นเวลา ${months} เดือน`, () => 'salary cut')
  t.is(penalty(1), 'Penalty: salary cut of 2% for 1 month')
  t.is(penalty(2), 'Penalty: salary cut of 2% for 2 months')
})
