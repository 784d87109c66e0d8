// A reader sees no version from before a record was released to that reader. Every kind of record that is drafted in
// private has a story here, after which the reader's pages, history, JSON, search, files and personal data are read.

import test from 'ava'
import {modules} from '#app/modules.ts'
import {type DefineAbilities, type Deps, recordKinds} from '#core'
import {buildAbility, grantProvinceKey} from '#core/permissions/ability.ts'
import {anonymousActor, roles} from '#core/permissions/actor.ts'
import {findAppraisalWithDevelopmentNeeds} from '#modules/development/plan/plan.store.ts'
import {loadPersonalDataRows} from '#modules/privacy/copy/copy.store.ts'
import {runJobs} from '#services/jobs'
import type {Client} from '../../support/app.ts'
import {downloadBytes, downloadPdfPages} from '../../support/formats/pdf.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {
  annualPlanStories,
  assessmentStories,
  auditNoticeStories,
  charterStories,
  findingStories,
} from '../../support/history/drafts/audit.ts'
import {
  agendaItemStories,
  meetingStories,
  minutesStories,
  resolutionStories,
  setUpDraftAgendaItem,
} from '../../support/history/drafts/committee.ts'
import {giftPolicyStories, referralStories} from '../../support/history/drafts/letters.ts'
import {
  appraisalRoundStories,
  appraisalStories,
  orderStories,
  salaryLineStories,
  setUpRewordedAppraisal,
} from '../../support/history/drafts/personnel.ts'
import {changeForm, deletedText, releasedText, type Story} from '../../support/history/drafts/story.ts'
import {loadOfficialAppraisal, provinceName, uniformLevelsInput} from '../../support/modules/performance/appraisals.ts'
import {setUpSalaryRoundOffice} from '../../support/modules/salary/salary.ts'
import {unescapeTemplateHtml} from '../../support/pages/html.ts'
import {createTestPerson} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'

const storiesBySubject: Record<string, Record<string, Story>> = {
  AgendaItem: agendaItemStories,
  AnnualAuditPlan: annualPlanStories,
  AppraisalResult: appraisalStories,
  AppraisalRound: appraisalRoundStories,
  AuditCharter: charterStories,
  AuditNotice: auditNoticeStories,
  Finding: findingStories,
  GiftPolicy: giftPolicyStories,
  Link: referralStories,
  Meeting: meetingStories,
  Minutes: minutesStories,
  Order: orderStories,
  QualityAssessment: assessmentStories,
  Resolution: resolutionStories,
  SalaryLine: salaryLineStories,
}

/** The other records whose readers depend on their state, each with the reason why it needs no story. */
const withoutStory: Record<string, string> = {
  Appraisal: 'the same rows as AppraisalResult, whose stories read both',
  OrderLine: 'its events are those of its order',
  Docket: 'a complaint is evidence as it was received, and the governor checks how it was corrected',
  Matter: 'a petition is evidence as it was received',
  DocketDuty: 'an assignment, without content',
  SalaryRound: 'the screening committee reads it while it is drafted, and not afterwards',
}

/** Lists the record types that some role may read only in certain states, or once a date is set. */
function listSubjectsReadByState(): string[] {
  const owners = [...modules, ...recordKinds({modules}).values()]
  const definitions = owners.flatMap(({abilities}): DefineAbilities | [] => abilities ?? [])
  const reach = new Map(['grant', grantProvinceKey('grant')].map((key) => [key, ['unit']]))
  const rules = roles.flatMap((role) => {
    const grants = [{id: 'grant', role, scopeKind: 'unit', scopeId: 'unit', from: '2020-01-01', to: null}]
    const actor = {...anonymousActor, kind: 'account' as const, accountId: 'account', officialId: 'official', grants}
    return buildAbility(definitions, actor, reach).rules
  })
  const byState = rules.filter(
    ({action, conditions = {}}) =>
      [action].flat().some((each) => each === 'read' || each === 'open') &&
      Object.keys(conditions).some((column) => /^(state|issued)$|On$/.test(column)),
  )
  return [...new Set(byState.map(({subject}) => String(subject)))].sort()
}

async function readAddress(client: Client, path: string): Promise<string> {
  const {status, headers, text} = await client.get(path)
  if (status >= 500) throw new Error(`${path} answers ${status}`)
  if (status !== 200) return ''
  const type = headers.get('content-type') ?? ''
  const name = decodeURIComponent(headers.get('content-disposition') ?? '')
  // The scans that the fixtures attach are not whole PDFs.
  if (type.includes('pdf')) return name + (text.length > 500 ? (await downloadPdfPages(client, path)).join() : '')
  if (type.includes('wordprocessingml')) return name + (await readWordXml(await downloadBytes(client, path)))
  return name + text + (type.includes('html') ? (await client.getJson(path)).text : '')
}

/** Reads everything that could show a version of the record, and returns the text of each address. */
async function readEverything({db}: Deps, client: Client, pages: string[]): Promise<Map<string, string>> {
  const events = await db.selectFrom('eventPayload').select('eventId').where('body', 'like', '%ประโยคที่%').execute()
  const files = await db.selectFrom('file').select('id').execute()
  const decisions = await db.selectFrom('decision').select('id').execute()
  const paths = new Set([
    ...pages,
    '/',
    '/trail',
    ...events.map(({eventId}) => `/trail/${eventId}`),
    ...files.map(({id}) => `/files/${id}`),
    ...decisions.map(({id}) => `/decisions/${id}`),
  ])
  const texts = new Map<string, string>()
  for (const path of paths) {
    const text = await readAddress(client, path)
    texts.set(path, text)
    if (pages.some((page) => path.startsWith(page)))
      for (const [, href = ''] of unescapeTemplateHtml(text).matchAll(/"(\/[^"#\s\\]+)[#"]/g))
        if (pages.some((page) => href.startsWith(page)) && !/lang=|digits=/.test(href)) paths.add(href)
  }
  return texts
}

/** Reads the rows of the copy of personal data that each official with an account could ask for. */
async function readPersonalDataCopies(deps: Deps): Promise<string> {
  const accounts = await deps.db.selectFrom('account').select(['id', 'officialId']).execute()
  const copies = await Array.fromAsync(accounts, async ({id, officialId}) => {
    if (officialId === null) return []
    const his = await deps.abilityOf({...anonymousActor, kind: 'account', accountId: id, officialId})
    return loadPersonalDataRows(deps, {officialId, accountIds: [id], his, bearer: null})
  })
  return JSON.stringify(copies)
}

const listAddressesWith = (texts: Map<string, string>, text: string) =>
  [...texts].flatMap(([path, found]) => (found.includes(text) ? path : []))

const search = async (client: Client, text: string): Promise<unknown[]> =>
  (await client.getJson(`/search?q=${encodeURIComponent(text)}`)).json().groups

test('every record that is read only in certain states has a story of its release, or a reason for having none', (t) => {
  const listed = [...Object.keys(storiesBySubject), ...Object.keys(withoutStory)]
  // No column shows the release of these: an audit by the letter to its agency, the others by their reader's appointment.
  t.deepEqual([...listSubjectsReadByState(), 'AuditNotice', 'QualityAssessment', 'Resolution'].sort(), listed.sort())
})

for (const [title, story] of Object.values(storiesBySubject).flatMap(Object.entries<Story>))
  test(`the reader finds no deleted text in ${title}`, async (t) => {
    const {deps, reader, author, pages} = await story(t)
    disablePermissionReplay(deps)
    await runJobs(deps)
    const texts = await readEverything(deps, reader, pages)
    t.notDeepEqual(listAddressesWith(texts, releasedText), [], 'the reader sees the released text')
    t.deepEqual(listAddressesWith(texts, deletedText), [])
    t.deepEqual(await search(reader, deletedText), [])
    t.false((await readPersonalDataCopies(deps)).includes(deletedText), 'copy of personal data')
    if (author) t.notDeepEqual(listAddressesWith(await readEverything(deps, author, []), deletedText), [], 'author')
  })

test('a member reads what was changed in an item after the notice, but not what was changed before', async (t) => {
  for (const isAfterNotice of [true, false]) {
    const {deps, member, item, deleteText, sendNotice} = await setUpDraftAgendaItem(t)
    for (const step of isAfterNotice ? [sendNotice, deleteText] : [deleteText, sendNotice]) await step()
    await runJobs(deps)
    const {history, papers} = (await member.client.getJson(item)).json()
    const {items} = (await member.client.getJson(`/trail?subject=AgendaItem&id=${item.slice(-26)}`)).json()
    t.is(JSON.stringify(history).includes(`${deletedText} → ${releasedText}`), isAfterNotice)
    t.is(items.length, history.length)
    t.is(papers[0].earlier.length, isAfterNotice ? 1 : 0)
    t.not((await search(member.client, releasedText)).length, 0)
  }
})

test('a member keeps the history since the lifting of their own recusal when another recusal is lifted', async (t) => {
  const {secretary, members, member, item, deleteText, sendNotice} = await setUpDraftAgendaItem(t)
  async function recuseAndLift(name = '') {
    for (const parties of [name, '']) await changeForm(t, secretary, `${item}/edit`, {parties})
  }
  await sendNotice()
  await recuseAndLift(member.name)
  await deleteText()
  await recuseAndLift(members[1]?.name)
  t.true((await member.client.getJson(item)).text.includes(`${deletedText} → ${releasedText}`))
  t.false((await members[1]?.client.getJson(item))?.text.includes(`${deletedText} → ${releasedText}`))
})

test('an official keeps the correction of a told result when a colleague’s score is recorded later', async (t) => {
  const {deps, hr, people, score} = await setUpSalaryRoundOffice(t)
  await score(['เอก ทดสอบ,90'])
  const {id} = await deps.db
    .selectFrom('officialEntry')
    .select('id')
    .where('kind', '=', 'appraisal')
    .executeTakeFirstOrThrow()
  const correction = `/personnel/officials/${people.เอก.id}/entries/appraisal/${id}/correction`
  await changeForm(t, hr, correction, {appraisalScore: '91', reason: releasedText})
  await score(['วีระ ขยันยิ่ง,80'])
  const {address} = await loadOfficialAppraisal(deps, people.เอก.id)
  t.true((await people.เอก.client.get(address)).text.includes(releasedText))
})

test('the levels give development needs and appear in the personal data when told, but not when a total from paper replaces them', async (t) => {
  const needs: number[] = []
  for (const release of ['tell', 'importTotal'] as const) {
    const {address, score, released, ...office} = await setUpRewordedAppraisal(t)
    await score({...uniformLevelsInput('1'), comment: releasedText})
    await office[release]()
    const {ability} = (await createTestPerson(released.deps, {roles: ['hr-head'], unitId: office.id(provinceName)}))
      .caller
    const found = await findAppraisalWithDevelopmentNeeds(
      released.deps.db,
      ability,
      'id',
      address.slice(-26),
      '2027-04-05',
    )
    t.is((await readPersonalDataCopies(released.deps)).includes(releasedText), release === 'tell')
    needs.push(found?.needs.length ?? -1)
  }
  t.deepEqual(needs, [8, 0])
})
