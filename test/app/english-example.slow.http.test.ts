// Tests what a visitor who cannot read Thai sees in `npm run demo:en`.
import test, {type ExecutionContext} from 'ava'
import type {Payload} from '#core'
import {parseStoredSample} from '#modules/audit/fieldwork/paper/sample.ts'
import {formatDay} from '#thai'
import {listTours, tourStepPath} from '#web'
import {serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'

const maxThaiPercent = 5
const officialDocument = /<article class="(?:paper|minutes-document)".*?<\/article>/gs
/** The Thai title of a law, which follows its translation because only that title can be looked up. */
const originalCitation = /(?<=\(unofficial translation\)) · [^·A-Za-z]+/g
/** The content of a closed `details` element, which follows its summary. */
const folded = /(<details(?![^>]* open)[^>]*>.*?<\/summary>).*?<\/details>/gs
const invisible = /<(head|script|template|select|svg)\b.*?<\/\1>|<[^>]*>|&[#\w]+;/gs

function thaiPercent(html: string): number {
  const text = html.replace(officialDocument, '').replace(folded, '$1').replace(invisible, '')
  const letters = text.replace(originalCitation, '').match(/\p{L}/gu) ?? []
  return (100 * letters.filter((letter) => /\p{Script=Thai}/u.test(letter)).length) / letters.length
}

async function englishDemo(t: ExecutionContext) {
  t.timeout(240_000)
  const deps = await createSeededTestDeps(t, exampleProvince, {demo: true, demoLang: 'en'})
  const nobody = await serve(t, deps)
  return {deps, as: (account: string) => signedInClient(deps, nobody, account)}
}

test('every tour step’s page has the linked anchor, and at most 5 % Thai letters outside official documents', async (t) => {
  const {deps, as} = await englishDemo(t)
  for (const {account, steps} of listTours(deps)) {
    const client = await as(account)
    for (const [at, {name}] of steps.entries()) {
      const {location} = await client.get(tourStepPath(account, at + 1))
      const [path = '', fragment] = (location ?? '').split('#')
      const {status, text} = await client.get(path)
      const step = `${account} ${name}`
      t.is(status, 200, step)
      t.true(thaiPercent(text) <= maxThaiPercent, `${step}: ${thaiPercent(text).toFixed(1)} % Thai`)
      if (fragment) t.true(text.includes(`id="${fragment}"`), `${step}: #${fragment}`)
      if (text.match(officialDocument)) t.regex(text, /Official document, in Thai: [A-Z]/, step)
    }
  }
})

test('an English search finds an audit by its title and a unit by its English name', async (t) => {
  const client = await (await englishDemo(t)).as('chief-auditor')
  const link = async (query: string, path: string) =>
    new RegExp(`<a [^>]*href="${path}/\\w+"[^>]*>.*?</a>`, 's').exec(
      (await client.get(`/search?q=${query}`)).text,
    )?.[0] ?? ''
  t.regex(await link('medicines', '/audit/engagements'), /Procurement of medicines/)
  t.regex(await link('Treasury', '/personnel/units'), /Mukdahan Treasury Office/)
})

test('the history of the report that awaits the governor shows the date on which it was proposed', async (t) => {
  const {deps, as} = await englishDemo(t)
  const {id, proposedOn} = await deps.db
    .selectFrom('decision')
    .select(['id', 'proposedOn'])
    .where('matter', '=', 'engagement-report')
    .where('state', '=', 'open')
    .executeTakeFirstOrThrow()
  const {text} = await (await as('governor')).get(`/decisions/${id}`)
  const history = text.slice(text.lastIndexOf('>History<'))
  t.true(history.includes(formatDay(proposedOn, 'en', 'short')), history)
})

test('the audit trail list and the event page show an example event’s fictional date', async (t) => {
  const {deps, as} = await englishDemo(t)
  const {id, subjectId, at, body} = await deps.db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['event.id', 'subjectId', 'at', 'body'])
    .where('subject', '=', 'Engagement')
    .orderBy('event.id')
    .executeTakeFirstOrThrow()
  const {storyAt = ''} = JSON.parse(body) as Payload
  t.not(storyAt, at)
  const client = await as('chief-auditor')
  for (const path of [`/trail?subject=Engagement&id=${subjectId}`, `/trail/${id}`]) {
    const {status, text} = await client.get(path)
    t.is(status, 200, path)
    t.true(text.includes(storyAt), path)
  }
})

test('in the English demo, an external assessment’s history shows no edit that changes its preparation steps from Thai to English', async (t) => {
  const client = await (await englishDemo(t)).as('chief-auditor')
  const {location} = await client.get(tourStepPath('chief-auditor', 8))
  const {text} = await client.get(location ?? '')
  t.regex(text, /Agree terms/)
  t.notRegex(text, /\p{Script=Thai} → [A-Z]/u)
})

test('each example finding about late delivery refers to a construction stage that its audit actually sampled', async (t) => {
  const {deps} = await englishDemo(t)
  const rows = await deps.db
    .selectFrom('finding')
    .innerJoin('workingPaper', 'workingPaper.engagementId', 'finding.engagementId')
    .select(['finding.conditionFound', 'workingPaper.sample'])
    .where('finding.conditionFound', 'like', 'Stage %')
    .where('workingPaper.reference', '=', 'A-2')
    .execute()
  t.is(rows.length, 2)
  for (const {conditionFound, sample} of rows) {
    const isSampled = parseStoredSample(sample)?.drawn.some(({number}) =>
      conditionFound?.startsWith(`Stage ${number} `),
    )
    t.true(isSampled, conditionFound ?? '')
  }
})
