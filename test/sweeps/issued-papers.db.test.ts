import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import type {Deps} from '#core'
import {loadDocumentTemplates} from '#services/documents/template.ts'
import {type Client, serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'
import {getPropertyTestRunCount} from '../support/property-runs.ts'

/**
 * For each type of issued document, an account that may read it and its URL. Notices of resolution are not in the
 * example and are tested separately.
 */
const places: Record<string, [reader: string, address: (id: string) => string]> = {
  order: ['hr-head', (id) => `/personnel/orders/${id}/print`],
  agenda: ['secretary', (id) => `/meetings/${id}/print`],
  invitation: ['secretary', (id) => `/meetings/${id}/invitation`],
  'audit-notice': ['chief-auditor', (id) => `/audit/engagements/${id}/notice/print`],
  'draft-report': ['chief-auditor', (id) => `/audit/engagements/${id}/report/draft-letter`],
  'report-letter': ['chief-auditor', (id) => `/audit/engagements/${id}/report/letter`],
  'engagement-report': ['chief-auditor', (id) => `/audit/engagements/${id}/report/print`],
  'finding-edition': ['chief-auditor', (id) => `/audit/findings/editions/${id}/print`],
  'serious-finding': ['chief-auditor', (id) => `/audit/findings/${id}/urgent-report/print`],
  'audit-charter': ['chief-auditor', (id) => `/audit/charter/${id}/print`],
  'long-term-audit-plan': ['chief-auditor', (id) => `/audit/long-term-plans/${id}/print`],
  'annual-audit-plan': ['chief-auditor', (id) => `/audit/plans/${id}/print`],
  'annual-audit-report': ['chief-auditor', (id) => `/audit/annual-reports/${id}/print`],
  'quality-assessment': ['chief-auditor', (id) => `/audit/quality/assessments/${id}/print`],
  'quality-assessment-letter': ['chief-auditor', (id) => `/audit/quality/assessments/${id}/letter`],
  'performance-agreement': ['hr-head', (id) => `/agreements/${id}/print`],
  'appraisal-announcement': ['hr-head', (id) => `/appraisal/rounds/${id}/print`],
  'development-plan': ['hr-head', (id) => `/duties/development/documents/${id}/print`],
  'decoration-list': ['hr-head', (id) => `/duties/development/documents/${id}/print`],
  'gift-memorandum': ['hr-head', (id) => `/integrity/gifts/${id}/print`],
  'gift-policy': ['official', (id) => `/integrity/gift-policies/${id}/print`],
  'compliance-statement': ['hr-head', (id) => `/compliance/statements/${id}/print`],
  'control-assessment': ['control-secretary', (id) => `/duties/control/assessments/${id}/print`],
  'control-form-1': ['control-secretary', (id) => `/duties/control/reports/${id}/print/1`],
  'control-form-4': ['control-secretary', (id) => `/duties/control/reports/${id}/print/4`],
  'control-form-5': ['control-secretary', (id) => `/duties/control/reports/${id}/print/5`],
  'control-form-6': ['control-secretary', (id) => `/duties/control/reports/${id}/print/6`],
  'risk-plan': ['control-secretary', (id) => `/duties/control/plans/${id}/print`],
  'risk-report': ['control-secretary', (id) => `/duties/control/plans/${id}/results/print`],
  'appraisal-honours': ['hr-head', (id) => `/appraisal/rounds/${id}/honours/print`],
  'salary-percentages': ['hr-head', (id) => `/personnel/salary-rounds/${id}/publication/print`],
  'pmqa-assessment': ['hr-head', (id) => `/duties/years/${id}/pmqa/print`],
  'duty-evidence': ['hr-head', (id) => `/duties/evidence/${id}`],
  'ethics-plan': ['hr-head', (id) => `/duties/ethics/years/${id}/plan`],
  'ethics-report': ['hr-head', (id) => `/duties/ethics/years/${id}/report`],
  'duty-year': ['hr-head', (id) => `/duties/years/${id}/print`],
}

/**
 * Document types that need no check here, because they mention no person whose record could change after issue. The
 * tests of consumer disputes and permit applications cover them.
 */
const ofTheCounter = [
  ...['consumer-evidence', 'mediation-invitation', 'mediation-record', 'consumer-agreement', 'consumer-referral'],
  ...['permission-note', 'permission-delay', 'permission-result'],
]

/** Changes to people, units and records that can happen after a document has been issued. */
const changes = {
  'people take other names': ({db}: Deps, word: string) => db.updateTable('official').set({surname: word}).execute(),
  'people move': async ({db}: Deps, word: string) => {
    const {id} = await db.selectFrom('unit').select('id').where('parentId', 'is not', null).executeTakeFirstOrThrow()
    return db.updateTable('official').set({unitId: id, positionTitle: word}).execute()
  },
  'offices are renamed': ({db}: Deps, word: string) => db.updateTable('unit').set({name: word}).execute(),
  'committees are renamed': ({db}: Deps, word: string) => db.updateTable('committee').set({name: word}).execute(),
  'members leave': ({db}: Deps) => db.updateTable('committeeMember').set({endedOn: '2026-10-01'}).execute(),
  'engagements are reworded': ({db}: Deps, word: string) =>
    db.updateTable('engagement').set({title: word, scope: word}).execute(),
  'findings are reworded': ({db}: Deps, word: string) =>
    db.updateTable('finding').set({title: word, effect: word}).execute(),
}

const sheetOf = (html: string) => /<main[\s\S]*<\/main>/.exec(html)?.[0] ?? html

/** Lists one issued document of each type in the example province. */
async function papersOf(t: ExecutionContext, deps: Deps): Promise<{kind: string; address: string; client: Client}[]> {
  const nobody = await serve(t, deps)
  const forms = await loadDocumentTemplates(deps)
  t.deepEqual(
    forms.map(({name}) => name).sort(),
    [
      ...['audit-new-days', 'impairment-disclosure', 'risk-assessment', 'follow-up-report', 'follow-up-period-report'],
      ...Object.keys(places),
      ...['breach-notice', 'breach-supplement', 'breach-telling', 'data-request-answer'],
      ...['centre-report-letter', 'centre-report-memo', 'centre-report-print', 'link-reminder', 'agreement-report'],
      'certificate',
      'docket-paper',
      'follow-up-letter',
      'petitioner-letter',
      'resolution-letter',
      'oversight-letter',
      'service-link',
      ...ofTheCounter,
    ].sort(),
    'each kind of paper that goes out is read here',
  )
  const chief = await signedInClient(deps, nobody, 'chief-auditor')
  const reported = await deps.db
    .selectFrom('qualityAssessment')
    .select(['id', 'version'])
    .where('reportedOn', 'is not', null)
    .executeTakeFirstOrThrow()
  const sent = {sentOn: '15/1/2570', sentLetter: 'มห 0017/9', version: String(reported.version)}
  t.is((await chief.post(`/audit/quality/assessments/${reported.id}/sending`, sent)).status, 303)
  const found = []
  for (const [kind, [reader, pathOf]] of Object.entries(places)) {
    const row = await deps.db
      .selectFrom('issuedPaper')
      .select('subjectId')
      .where('kind', '=', kind)
      .executeTakeFirstOrThrow()
    found.push({kind, address: pathOf(row.subjectId), client: await signedInClient(deps, nobody, reader)})
  }
  const decision = await deps.db
    .selectFrom('decision')
    .select('id')
    .where('state', '=', 'noted')
    .executeTakeFirstOrThrow()
  found.push({kind: 'decision', address: `/decisions/${decision.id}/print`, client: chief})
  const sentLetters = deps.db.selectFrom('followUpLetter').select(['id', 'roundId']).where('sentOn', 'is not', null)
  const {id: letterId, roundId} = await sentLetters.executeTakeFirstOrThrow()
  const address = `/audit/findings/rounds/${roundId}/letters/${letterId}/print`
  found.push({kind: 'follow-up-letter', address, client: chief})
  const head = await signedInClient(deps, nobody, 'hr-head')
  const steps = deps.db.selectFrom('docketStep').select(['id', 'docketId', 'kind']).where('paper', 'is not', null)
  const done = await steps.where('state', '=', 'done').execute()
  for (const {id, docketId, kind} of new Map(done.map((step) => [step.kind, step])).values())
    found.push({kind, address: `/integrity/dockets/${docketId}/steps/${id}/paper`, client: head})
  return found
}

test('an issued document does not change when the people, units or records that it mentions change', async (t) => {
  t.timeout(120_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  const papers = await papersOf(t, deps)
  const read = async () =>
    Object.fromEntries(
      await Promise.all(
        papers.map(async ({kind, address: path, client}) => [kind, sheetOf((await client.get(path)).text)]),
      ),
    )
  const before: Record<string, string> = await read()
  for (const [kind, sheet] of Object.entries(before)) t.true(sheet.startsWith('<main') && sheet.length > 400, kind)
  const story = fc.array(fc.tuple(fc.constantFrom(...Object.keys(changes)), fc.constantFrom('รักไทย', 'กล้าหาญ')), {
    minLength: 1,
    maxLength: 3,
  })
  const holds = fc.property(story, async (told) => {
    for (const [name, word] of told) await changes[name as keyof typeof changes](deps, word)
    t.deepEqual(await read(), before)
  })
  await fc.assert(holds, {numRuns: getPropertyTestRunCount(10), seed: 24})
})
