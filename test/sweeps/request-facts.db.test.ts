// Compares a request of every type with the records, both with stored facts and as an earlier release stored it.

import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import type {Deps} from '#core'
import {
  type ApprovalKind,
  buildApprovalRequest,
  type DecisionTable,
  hashRequestContent,
  listRequestDifferences,
  loadApprovalKinds,
} from '#services/approvals'
import type {DocumentBlock, DocumentBody} from '#services/documents'
import {loadDocumentTemplates} from '#services/documents/template.ts'
import {runJobs} from '#services/jobs'
import {setUpComplianceOffice} from '../modules/compliance/law-office.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {setUpFindingResponses} from '../support/modules/audit/answers.ts'
import {acknowledgeDecisionInput, postAndAssertAccepted} from '../support/modules/audit/audit-plans.ts'
import {setUpAgreementResultsOffice} from '../support/modules/performance/period-results.ts'
import {setToday} from './duties/scenarios.ts'

const typed = `'ข้อความที่แก้ภายหลัง'`

/** For each type of request, the table and the assignment that change one of its facts. */
const changes: Record<string, [table: string, assignment: string]> = {
  'agreement-closing': ['agreement', `state = 'cancelled'`],
  'annual-audit-plan': ['plan_item', `objective = ${typed}`],
  'annual-audit-report': ['auditor_training', 'minutes = minutes + 6000'],
  'appraisal-announcement': ['appraisal_round', `method = ${typed}`],
  'audit-charter': ['audit_charter', `text = ${typed}`],
  'compliance-statement': ['compliance_statement', 'fiscal_year = fiscal_year + 1'],
  'control-certificate': ['control_report', `conclusion = ${typed}`],
  'decoration-list': ['decoration_proposal', `ground = ${typed}`],
  'development-plan': ['course', 'places = places + 1000'],
  discipline: ['accused', `post = ${typed}`],
  'disposal-list': ['disposal_line', `ended_on = '2001-02-03'`],
  'engagement-report': ['engagement', `scope = ${typed}`],
  'ethics-plan': ['ethics_planned_activity', `target = ${typed}`],
  'ethics-report': ['ethics_activity', 'staff = staff + 500'],
  'finding-edition': ['finding', `recommendation = ${typed}`],
  'gift-policy': ['gift_policy', `words = ${typed}`],
  'long-term-audit-plan': ['long_term_item', `what = ${typed}`],
  'performance-agreement': ['indicator', `measure = ${typed}`],
  'personnel-order': ['personnel_order', `cites = ${typed}`],
  'pmqa-assessment': ['pmqa_assessment', `marks = replace(marks, 'การนำองค์การ', ${typed})`],
  'quality-assessment': ['quality_assessment', `summary = ${typed}`],
  'risk-plan': ['planned_risk', `measure = ${typed}`],
  'risk-report': ['planned_risk', `progress_words = ${typed}`],
  'rule-change': ['rule_change', `reason = ${typed}`],
  'rule-exception': ['result_exception', `justification = ${typed}`],
  'service-link': ['link', `addressee = ${typed}`],
}

const route = {route: 'governor', note: ''}

/** Submits the types of request that the example province lacks. */
const offices: Record<string, (t: ExecutionContext) => Promise<Deps>> = {
  async 'agreement-closing'(t) {
    const office = await setUpAgreementResultsOffice(t)
    await office.signed()
    setToday(office.deps, '2027-11-05')
    const closing = await postAndAssertAccepted(t, office.hr, '/agreements/closings/new?year=2570')
    await postAndAssertAccepted(t, office.hr, `${closing.replace(/\?.*/, '')}/proposal`, route)
    return office.deps
  },
  async 'finding-edition'(t) {
    const office = await setUpFindingResponses(t)
    const id = await office.issued()
    await office.answers(id)
    await postAndAssertAccepted(t, office.governor, `${await office.sendsUp()}/signature`, acknowledgeDecisionInput)
    await postAndAssertAccepted(t, office.chief, `${await office.amends(id, {dueOn: '30/4/2570'})}/proposal`, route)
    return office.deps
  },
  async 'rule-change'(t) {
    const {deps, save} = await setUpComplianceOffice(t)
    const draft = await save('/compliance/rules/civil-service/probation-evaluated/end', {
      fromDay: '1/1/2568',
      reason: 'ยกเลิก',
    })
    await runJobs(deps)
    await save(`${draft}/proposal`, route)
    return deps
  },
}

const improved = 'ถ้อยคำที่ปรับปรุง'

function improveBlock(block: DocumentBlock): DocumentBlock {
  if (block.kind === 'heading' || block.kind === 'text') return {...block, text: `${block.text} ${improved}`}
  if (block.kind === 'labelled') return {...block, label: improved}
  if (block.kind === 'facts') return {...block, rows: block.rows.map(({value}) => ({label: improved, value}))}
  return block.kind === 'table' ? {...block, head: block.head.map((cell) => ({...cell, text: improved}))} : block
}

const improveBody = (body: DocumentBody): DocumentBody => ({
  ...body,
  opening: `${improved} ${body.opening}`,
  blocks: body.blocks.map(improveBlock),
  closing: improved,
})

/** Runs `check` as a later release would, which words every title, paragraph, heading and label differently. */
async function withImprovedWording<Result>(kind: ApprovalKind, check: () => Promise<Result>): Promise<Result> {
  const {draw} = kind
  kind.draw = async (...input) => {
    const drawn = await draw(...input)
    const document = drawn && improveBody(drawn.document)
    return (
      document && {
        ...drawn,
        title: `${improved} ${drawn.title}`,
        document,
        redrawn: improveBody(drawn.redrawn ?? drawn.document),
      }
    )
  }
  return check().finally(() => Object.assign(kind, {draw}))
}

/** Loads the open request of a type, or else its latest one, with the text and the facts that it would get today. */
async function loadRequest({db}: Deps, kind: ApprovalKind, matter: string): Promise<DecisionTable> {
  const rows = await db.selectFrom('decision').selectAll().where('matter', '=', matter).orderBy('id', 'desc').execute()
  const open = rows.find(({state}) => state === 'open')
  if (open) return open
  const [latest] = rows as [DecisionTable]
  const drawn = await buildApprovalRequest(db, kind, latest.subjectId)
  if (!drawn) throw new Error(`${matter} cannot be drawn`)
  const {title, amount, document, facts} = drawn
  const stored = {
    content: JSON.stringify(document),
    contentHash: hashRequestContent(drawn),
    facts: JSON.stringify(facts),
  }
  return {...latest, title, amount, ...stored}
}

test('every type of approval request has a change of its facts to test', async (t) => {
  const {modules} = await createSeededTestDeps(t, exampleProvince)
  t.deepEqual(Object.keys(changes), [...(await loadApprovalKinds(modules)).keys()].sort())
})

for (const [matter, [table, assignment]] of Object.entries(changes))
  test.serial(`${matter}: an improved sentence is no difference, and a changed record is one`, async (t) => {
    t.timeout(300_000)
    const deps = await (offices[matter]?.(t) ?? createSeededTestDeps(t, exampleProvince))
    const kind = (await loadApprovalKinds(deps.modules)).get(matter) as ApprovalKind
    const request = await loadRequest(deps, kind, matter)
    t.truthy(request.facts)
    const compare = (facts: string | null) => listRequestDifferences(deps, deps.db, {...request, facts})
    // The figures of a report that was noted long ago have changed since.
    const known = matter === 'annual-audit-report' ? await compare(request.facts) : []
    for (const facts of [request.facts, null]) t.deepEqual(await withImprovedWording(kind, () => compare(facts)), known)
    await sql`update ${sql.table(table)} set ${sql.raw(assignment)}`.execute(deps.db)
    t.notDeepEqual(await compare(request.facts), known, 'with stored facts')
    t.notDeepEqual(await compare(null), known, 'without stored facts')
  })

const former = 'ถ้อยคำของรุ่นที่เสนอ'

/**
 * The documents that are built when they are printed or archived, with their type of request and a phrase of their
 * shipped wording. The other templates print the request's own text.
 */
const redrawnDocuments = {
  order: ['personnel-order', 'ทั้งนี้'],
  'service-link': ['service-link', 'ตามแบบรายงานรับ'],
  'performance-agreement': ['performance-agreement', 'จึงได้ลงลายมือชื่อไว้เป็นสำคัญ'],
  'risk-plan': ['risk-plan', 'ระดับความเสี่ยงคิดจาก'],
  'risk-report': ['risk-report', 'ระดับความเสี่ยงคิดจาก'],
  'control-form-1': ['control-certificate', 'จากผลการประเมินดังกล่าว'],
  'control-form-4': ['control-certificate', 'ผลการประเมิน/ข้อสรุป'],
  'control-form-5': ['control-certificate', 'หน่วยงานที่รับผิดชอบ/กำหนดเสร็จ'],
} as const

for (const [name, [matter, phrase]] of Object.entries(redrawnDocuments))
  test.serial(`${name} is archived in the wording in which its request was submitted`, async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const {db} = deps
    const requests = db.selectFrom('decision').selectAll().where('matter', '=', matter)
    const {id, subjectId, content, names} = await requests
      .orderBy('state', 'desc')
      .orderBy('id')
      .executeTakeFirstOrThrow()
    const template = (await loadDocumentTemplates(deps)).find((each) => each.name === name)
    const draw = async () => JSON.stringify((await template?.draw(deps, db, subjectId))?.model)
    const today = await draw()
    t.true(today.includes(phrase))
    const reword = (text: string) => text.replaceAll(phrase, former)
    await db.updateTable('decision').set({state: 'open'}).where('id', '=', id).execute()
    const pending = await draw()
    await db
      .updateTable('decision')
      .set({content: reword(content), names: reword(names ?? '{}')})
      .where('id', '=', id)
      .execute()
    t.is(await draw(), reword(pending))
    const readBlocks = (model: string) => JSON.parse(model).leaves
    t.deepEqual(readBlocks(pending), readBlocks(today), 'the stored text holds the whole form and nothing else')
  })
