import type {ExecutionContext} from 'ava'
import type {EngagementState} from '#modules/audit/tables.ts'
import type {TestPersonWithClient} from './audit-office.ts'
import {
  approveInput,
  extractFormErrors,
  idFromPath,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from './audit-plans.ts'
import {setUpOpenedEngagement} from './engagements.ts'
import {findingInput} from './findings.ts'
import {findingResponseInput} from './follow-up.ts'
import {auditMeetingInput, procedureInput} from './programmes.ts'
import {createExternalPeer, workingPaperInput} from './working-papers.ts'

export const today = '15/1/2570'
const step = (more: Record<string, string> = {}) => ({onDay: today, version: '1', ...more})
const verified = {outcome: 'verified', onDay: today, words: 'ตรวจใบนำส่งแล้ว', returned: '12,500.50'}
const evidence = {field: 'files', name: 'หลักฐาน.txt', bytes: Buffer.from('ใบสำคัญครบ')}

/**
 * Sets up an engagement with its users: the auditors, the auditees, the governor, and three users outside the team and
 * the agency.
 */
export async function setUpEngagementWithUsers(t: ExecutionContext) {
  const office = await setUpOpenedEngagement(t)
  const {staff, agency, engagement, deps, chief} = office
  const people = {
    chief,
    auditor: office.auditor,
    governor: office.governor,
    contact: await staff('auditee-contact', 'ผู้ประสานงาน', {unitId: agency}),
    head: await staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: agency}),
    peer: await createExternalPeer(deps, idFromPath(engagement), chief.client),
    hr: await staff('hr-head', 'ฝ่ายบุคคล'),
    administrator: await staff('administrator', 'ผู้ดูแลระบบ'),
  }
  /** Filled in as the stages run: the finding's id, and the path of the report's approval request. */
  const made: {finding?: string; decision?: string} = {}
  return {...office, people, made}
}

export type EngagementOffice = Awaited<ReturnType<typeof setUpEngagementWithUsers>>
export type EngagementUser = keyof EngagementOffice['people']

/** Follows a link on a page to a form and submits it, with the form's own version and hidden fields. */
export async function submitLinkedForm(
  t: ExecutionContext,
  who: TestPersonWithClient,
  href: string | null,
  typed: Record<string, string | string[]>,
): Promise<string> {
  if (href === null) return t.fail('the page shows no way there') as never
  t.is((await who.client.get(href)).status, 200, href)
  const {action, form, hidden} = await readPageJson(who, href)
  const unseen = Object.fromEntries(
    (hidden ?? []).map((each: {name: string; value: string}) => [each.name, each.value]),
  )
  return postAndAssertAccepted(t, who, action, {...unseen, version: String(form.version ?? 0), ...typed})
}

/** Presses a button that asks for confirmation. */
const press = (
  t: ExecutionContext,
  who: TestPersonWithClient,
  button: {action: string; form: {version?: number | string}} | null,
): Promise<string> =>
  button === null
    ? (t.fail('the page shows no button') as never)
    : postAndAssertAccepted(t, who, button.action, {version: String(button.form.version ?? 0)})

/** Takes the next step that the engagement's page offers, and asserts that nothing blocks it. */
const go = async (
  t: ExecutionContext,
  who: TestPersonWithClient,
  engagement: string,
  typed: Record<string, string>,
) => {
  const {gate} = await readPageJson(who, engagement)
  t.deepEqual(gate.blocks, [], gate.title)
  return submitLinkedForm(t, who, gate.go?.href ?? null, typed)
}

type Stage = {state: EngagementState; come: (t: ExecutionContext, office: EngagementOffice) => Promise<unknown>}

/**
 * The states of an engagement in their usual order. `come` moves the engagement into that state, using only what the
 * pages offer.
 */
export const engagementLifecycleStages: Stage[] = [
  {state: 'planned', come: async () => undefined},
  {state: 'notified', come: planAndNotify},
  {state: 'programme-approved', come: writeProgramme},
  {state: 'fieldwork', come: (t, {people, engagement}) => go(t, people.chief, engagement, {onDay: today})},
  {state: 'draft-report', come: workInTheField},
  {state: 'response', come: (t, office) => issueTheDraft(t, office)},
  {state: 'final-report', come: answerAndReport},
  {state: 'follow-up', come: (t, office) => decide(t, office)},
  {state: 'closed', come: followUpAndClose},
]

/** Enters the team, plan and objective that an engagement needs before its notice can be issued. */
export async function planEngagement(t: ExecutionContext, {people: {chief, auditor}, engagement}: EngagementOffice) {
  const form = `${engagement}/team/members/new`
  const {options} = (await readPageJson(chief, form)).form.fields.officialId
  const idOf = ({caller}: TestPersonWithClient) => {
    const {officialId} = caller.actor
    t.true(options.some(({value}: {value: string}) => value === officialId))
    return officialId ?? ''
  }
  await submitLinkedForm(t, chief, form, {officialId: idOf(chief), role: 'lead', fromDay: today})
  await submitLinkedForm(t, chief, form, {officialId: idOf(auditor), role: 'member', fromDay: today})
  const page = await readPageJson(auditor, engagement)
  await submitLinkedForm(t, auditor, page.editPlan, {scope: 'ปีงบประมาณ 2570', criteria: 'ระเบียบพัสดุ', risks: 'ซื้อซ้ำ'})
  await submitLinkedForm(t, auditor, page.addObjective, {objective: 'ให้มั่นใจว่าตรวจรับครบถ้วน'})
}

async function planAndNotify(t: ExecutionContext, office: EngagementOffice) {
  await planEngagement(t, office)
  await go(t, office.chief, office.engagement, {onDay: today, letter: 'มห 0017.6/1'})
}

async function writeProgramme(t: ExecutionContext, {people: {chief, auditor}, engagement}: EngagementOffice) {
  const base = `${engagement}/programme`
  await submitLinkedForm(
    t,
    auditor,
    (await readPageJson(auditor, base)).add,
    procedureInput({officialId: auditor.caller.actor.officialId ?? ''}),
  )
  await press(t, auditor, (await readPageJson(auditor, base)).submit)
  t.is((await readPageJson(auditor, base)).review, null, 'never by himself')
  await submitLinkedForm(t, chief, (await readPageJson(chief, base)).review, {note: 'เห็นชอบ'})
}

async function workInTheField(t: ExecutionContext, {people, engagement, agency, made}: EngagementOffice) {
  const {chief, auditor, contact} = people
  for (const kind of ['opening', 'closing'])
    await submitLinkedForm(t, auditor, `${engagement}/meetings/new`, auditMeetingInput({kind, heldOn: today}))
  await submitLinkedForm(t, auditor, `${engagement}/requests/new`, {
    what: 'สัญญาจ้าง',
    letter: 'มห 0017.6/2',
    askedOn: today,
    dueOn: '30/1/2570',
  })
  const [asked] = (await readPageJson(contact, '/audits')).requests
  const file = {field: 'files', name: 'สัญญา.txt', bytes: Buffer.from('สัญญาจ้าง')}
  t.is((await contact.client.upload(`${asked.href}/delivery`, {note: ''}, file)).status, 303)
  await submitLinkedForm(t, auditor, `${engagement}/hours/new`, {workedOn: today, hours: '3.5', what: 'ตรวจสัญญา'})
  const paper = await writePaper(t, people, engagement)
  made.finding = idFromPath(
    await submitLinkedForm(
      t,
      auditor,
      `${engagement}/findings/new`,
      findingInput(agency, {papers: [idFromPath(paper)], version: '0'}),
    ),
  )
  await go(t, chief, engagement, {onDay: today})
}

async function writePaper(t: ExecutionContext, {chief, auditor, peer}: EngagementOffice['people'], engagement: string) {
  const {items} = await readPageJson(auditor, `${engagement}/programme`)
  const paper = await submitLinkedForm(t, auditor, `${engagement}/papers/new`, {
    ...workingPaperInput,
    reference: 'A-1',
    procedureId: items[0].id,
  })
  const version = async () => String((await readPageJson(auditor, paper)).version)
  const drawn = {population: 'numbers', count: '120', lines: '', column: '', method: 'random', size: '5', seed: ''}
  await postAndAssertAccepted(t, auditor, `${paper}/sample`, {...drawn, version: await version()})
  const bytes = Buffer.from('%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF')
  t.is((await auditor.client.upload(`${paper}/evidence`, {}, {field: 'file', name: 'ก.pdf', bytes})).status, 303)
  await postAndAssertAccepted(t, auditor, `${paper}/signature`, {version: await version()})
  t.is((await auditor.client.post(`${paper}/review`, {version: await version(), note: ''})).status, 403)
  t.is((await peer.client.get(paper)).status, 200)
  await postAndAssertAccepted(t, chief, `${paper}/review`, {version: await version(), note: ''})
  return paper
}

const issueTheDraft = (t: ExecutionContext, {people, engagement}: EngagementOffice) =>
  go(t, people.chief, engagement, {onDay: today, letter: 'มห 0017.6/3', responseDueOn: '14/2/2570'})

async function answerAndReport(t: ExecutionContext, office: EngagementOffice) {
  const {people, engagement, agency, made} = office
  const {chief, auditor, contact, head, governor} = people
  const [waiting] = (await readPageJson(contact, '/audits')).findings
  t.is(idFromPath(waiting.href), made.finding ?? '')
  await submitLinkedForm(t, contact, (await readPageJson(contact, waiting.href)).answer.href, findingResponseInput())
  t.is((await readPageJson(contact, waiting.href)).confirmation, null)
  await press(t, head, (await readPageJson(head, waiting.href)).confirmation)
  const page = await readPageJson(auditor, engagement)
  for (const {conclude} of page.objectives) await submitLinkedForm(t, auditor, conclude, {conclusion: 'ส่วนใหญ่ถูกต้อง'})
  await submitLinkedForm(t, auditor, page.conclude, {conclusion: 'ควรปรับปรุงการควบคุมภายใน'})
  const report = `${engagement}/report`
  await submitLinkedForm(t, auditor, (await readPageJson(auditor, report)).write, {
    summary: 'พบการเบิกจ่ายไม่มีหลักฐาน',
    rating: 'ควรปรับปรุง',
  })
  await submitLinkedForm(t, auditor, (await readPageJson(auditor, report)).addOrder, {
    agencyId: agency,
    what: 'ให้เรียกเงินคืน',
    byWhen: '',
  })
  const returned = await propose(t, office)
  await postAndAssertAccepted(t, governor, `${returned}/signature`, {
    ...approveInput,
    outcome: 'return',
    words: 'ระบุจำนวนเงิน',
    returnTo: '0',
  })
  t.is((await loadEngagementState(office)).state, 'response', 'returned, it stands before its report')
  await submitLinkedForm(t, auditor, (await readPageJson(auditor, report)).write, {
    summary: 'พบการเบิกจ่าย 12,500.50 บาทไม่มีหลักฐาน',
    rating: '',
  })
  made.decision = await propose(t, office)
  t.is((await chief.client.get(made.decision)).status, 200)
}

const propose = async (t: ExecutionContext, {people: {chief}, engagement}: EngagementOffice) =>
  submitLinkedForm(t, chief, (await readPageJson(chief, `${engagement}/report`)).propose, {route: 'governor', note: ''})

const decide = (t: ExecutionContext, {people: {governor}, made}: EngagementOffice) =>
  postAndAssertAccepted(t, governor, `${made.decision}/signature`, instructionDecisionInput)

async function followUpAndClose(t: ExecutionContext, {people, engagement, made}: EngagementOffice) {
  const {chief, auditor, contact} = people
  const usual = await readPageJson(auditor, `${engagement}/distribution/report/new`)
  const recipients = usual.form.fields.recipients.options.map(({value}: {value: string}) => value)
  const sent = {recipients, others: '', letter: 'มห 0017.6/4', sentOn: today, way: 'letter'}
  await submitLinkedForm(t, auditor, `${engagement}/distribution/report/new`, sent)
  const agencySide = `/audits/findings/${made.finding}`
  const audit = `/audit/findings/${made.finding}`
  await submitLinkedForm(t, contact, (await readPageJson(contact, agencySide)).progress, {
    words: 'เรียกเงินคืนครบแล้ว',
    percent: '100',
  })
  const {form} = await readPageJson(auditor, `${audit}/verification`)
  const seen = await auditor.client.upload(
    `${audit}/verification`,
    {...verified, returned: '12,500.50', version: String(form.version)},
    evidence,
  )
  t.is(seen.status, 303, extractFormErrors(seen.text))
  await submitLinkedForm(t, chief, `${audit}/closure`, {words: 'แก้ไขครบถ้วน'})
  await go(t, chief, engagement, {onDay: today})
}

export const loadEngagementState = ({deps, engagement}: EngagementOffice) =>
  deps.db
    .selectFrom('engagement')
    .select(['state', 'version'])
    .where('id', '=', idFromPath(engagement))
    .executeTakeFirstOrThrow()

/**
 * A step that tests attempt too early. `from` is the first state in which it can be allowed, and `by` lists who may
 * take it then.
 */
export type EngagementStepPrecondition = {
  name: string
  from: EngagementState
  by: EngagementUser[]
  /** For a step on a finding: whether it is taken on the agency's or the auditors' pages. */
  finding?: 'agency' | 'audit'
  try: (who: TestPersonWithClient, office: EngagementOffice, version: string) => Promise<{status: number; text: string}>
}

const at =
  (place: string, fields: Record<string, string | string[]> = {}): EngagementStepPrecondition['try'] =>
  ({client}, {engagement}, version) =>
    client.post(engagement + place, {...fields, version})

const ofFinding =
  (place: string, fields: Record<string, string>): EngagementStepPrecondition['try'] =>
  async ({client}, {made, deps}) => {
    const row = await deps.db.selectFrom('finding').select('version').executeTakeFirst()
    const version = String(row?.version ?? 1)
    const where = `${place.replace(':id', made.finding ?? '01ARZ3NDEKTSV4RRFFQ69G5FAV')}`
    return place.endsWith('verification')
      ? client.upload(where, {version, ...fields}, evidence)
      : client.post(where, {version, ...fields})
  }

/** The steps of an engagement after its notice, in their usual order. */
export const engagementStepPreconditions: EngagementStepPrecondition[] = [
  {
    name: 'programme signed by its reviewer',
    from: 'notified',
    by: ['chief', 'auditor', 'peer'],
    try: at('/programme/review', {content: '', note: ''}),
  },
  {name: 'start', from: 'programme-approved', by: ['chief'], try: at('/start', step())},
  {
    name: 'paper',
    from: 'fieldwork',
    by: ['chief', 'auditor'],
    try: at('/papers', {...workingPaperInput, reference: 'Z-9'}),
  },
  {
    name: 'finding',
    from: 'fieldwork',
    by: ['chief', 'auditor'],
    try: (who, office) => who.client.post(`${office.engagement}/findings`, findingInput(office.agency)),
  },
  {name: 'end of fieldwork', from: 'fieldwork', by: ['chief'], try: at('/fieldwork-end', step())},
  {
    name: 'draft to the agency',
    from: 'draft-report',
    by: ['chief'],
    try: at('/draft-report', step({letter: 'ก', responseDueOn: '14/2/2570'})),
  },
  {
    name: 'response',
    from: 'response',
    by: ['contact', 'head'],
    finding: 'agency',
    try: ofFinding('/audits/findings/:id/response', findingResponseInput()),
  },
  {
    name: 'confirmation',
    from: 'response',
    by: ['head'],
    finding: 'agency',
    try: ofFinding('/audits/findings/:id/confirmation', {version: '1'}),
  },
  {
    name: 'verification',
    from: 'response',
    by: ['chief', 'auditor'],
    finding: 'audit',
    try: ofFinding('/audit/findings/:id/verification', verified),
  },
  {name: 'report sent up', from: 'response', by: ['chief'], try: at('/report/proposal', {route: 'governor', note: ''})},
  {
    name: 'distribution',
    from: 'follow-up',
    by: ['chief', 'auditor'],
    try: at('/distribution/report', {recipients: [], others: 'ก', letter: 'ก', sentOn: today, way: 'letter'}),
  },
  {
    name: 'progress',
    from: 'final-report',
    by: ['contact', 'head'],
    finding: 'agency',
    try: ofFinding('/audits/findings/:id/progress', {words: 'ก', percent: '100'}),
  },
  {
    name: 'closure of the finding',
    from: 'follow-up',
    by: ['chief', 'auditor'],
    finding: 'audit',
    try: ofFinding('/audit/findings/:id/closure', {words: 'ก'}),
  },
  {name: 'closure', from: 'follow-up', by: ['chief'], try: at('/closure', step())},
]
