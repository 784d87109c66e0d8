import test, {type ExecutionContext} from 'ava'
import {type Role, roles} from '#core'
import {runJobs, scheduleJob} from '#services/jobs'
import {changeSetting} from '#services/settings'
import {onceOf} from '../../../support/database.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {chargeInput, inquiryReportInput} from '../../../support/modules/integrity/inquiries.ts'
import {
  describeChangedPages,
  findExistenceLeaks,
  findSecretsInPages,
  loadRowIdsByTable,
  type OutsiderClientsByName,
  type RowIdsByTable,
  snapshotAllPages,
} from '../../../support/modules/integrity/traces.ts'
import {disablePermissionReplay} from '../../../support/permissions/replay.ts'
import {readOpenAlerts} from '../../../support/services/alerts.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {toUpload} from '../../../support/services/uploads.ts'

const once = onceOf(test)

const marker = 'คำลับ'
const file = (field: string) => ({
  field,
  name: `${marker}.pdf`,
  bytes: Buffer.concat([sampleFileBytes.pdf, Buffer.from(field)]),
})

const members = {chair: 'ประธาน เที่ยงธรรม', members: 'นิติ รู้กฎ', secretary: 'จด ครบถ้วน'}

type Office = Awaited<ReturnType<typeof setUpComplaintCaseOffice>>

const linksIn = (pages: object): string[] =>
  JSON.stringify(pages).match(/\/(integrity|decisions|files)\/[\w/-]+/g) ?? []

async function night({deps}: Office): Promise<void> {
  for (const kind of ['integrity.guard', 'compliance.check-all']) await scheduleJob(deps.db, {kind})
  await runJobs(deps)
}

/** Lists the text, references and IDs that must not appear on any outsider's page. */
async function secretsOf({deps}: Office, rows: RowIdsByTable): Promise<string[]> {
  const ids = [...rows].flatMap(([table, all]) =>
    /^(docket|accused|complainant|decision|file$)/.test(table) ? all : [],
  )
  const dockets = await deps.db.selectFrom('docket').select(['id', 'reference']).execute()
  return [
    marker,
    ...ids.map(({id}) => id),
    ...dockets.flatMap(({id, reference}) => (ids.some((row) => row.id === id) ? reference : [])),
  ]
}

/**
 * Groups of roles that one test user holds together, since permissions are additive. One further user holds all
 * remaining roles.
 */
const together: Role[][] = [
  ['hr-officer'],
  ['deputy-governor'],
  ['front-office'],
  ['chief-auditor', 'auditor', 'peer-reviewer', 'external-assessor'],
]

/**
 * Creates the users who must see nothing of a case. Some have a role that normally gives access, but are involved in
 * the case. The rest cover all other roles.
 */
async function outsidersOf(t: ExecutionContext, office: Office) {
  const {colleague, head, nobody} = office
  const kin = await colleague('ญาติ สนิท', ['hr-head'])
  const named = await colleague('ถูก อ้างถึง', ['head-of-office'])
  const entry = {kinship: 'sibling', relative: kin.name, neededFor: 'investigator', basis: 'แจ้งเอง'}
  const keeper = await colleague('เก็บ แฟ้มดี', ['hr-head'])
  t.is((await keeper.post(`/personnel/officials/${head.officialId}/entries/family`, entry)).status, 303)
  const admin = await colleague('แอด ระบบ', ['administrator'])
  const unserved = await colleague('ยัง ไม่รู้ตัว')
  const all: OutsiderClientsByName = {head, kin, named, admin, unserved, nobody, stranger: await colleague('คน ทั่วไป')}
  const tried: Role[] = [...together.flat(), 'hr-head', 'head-of-office', 'administrator', 'governor']
  for (const held of [...together, roles.filter((role) => !tried.includes(role))])
    all[String(held)] = await colleague(`ผู้ ${held[0]}`, held)
  return {all, named, admin, unserved}
}

/**
 * Creates four cases: a complaint by letter whose sender's identity is encrypted, a complaint from the public page, a
 * grievance, and a disciplinary case with an inquiry report and a document awaiting signature.
 */
async function secretDockets(
  t: ExecutionContext,
  office: Office,
  {named, admin, unserved}: Awaited<ReturnType<typeof outsidersOf>>,
) {
  const {head, officer, chief, accused, nobody} = office
  const written = {title: marker, category: 'corruption', what: `${marker} ${named.name} รู้เห็น`} as const
  const writer = {signed: 'yes', name: `นาง${marker} กล้าพูด`, phone: '081-234-5678'}
  const letter = {...written, ...writer, channel: 'letter', receivedOn: '1/12/2569', accused: head.name}
  const entered = await officer.upload('/integrity/complaints/new', letter, [file('files'), file('sealedFiles')])
  const sent = await nobody.postJson('/report', {...written, signed: 'no', against: 'หัวหน้ากลุ่มงานบริหารทรัพยากรบุคคล'})
  const grievance = {aggrieved: accused.name, cause: 'below', superior: head.name, causeKnownOn: '20/12/2569'}
  const filed = await officer.postJson('/integrity/grievances/new', {...written, ...grievance, receivedOn: '15/1/2570'})
  t.deepEqual([entered.status, sent.status, filed.status], [303, 200, 201])

  const docket = await office.docket(written, [accused, head, admin, unserved])
  const {take, put, write, send, page, accusedIds} = docket
  const [his = '', other = ''] = accusedIds
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'}, '2026-10-02')
  await take('grounds-decided', {grounds: 'serious', corruption: 'yes', words: marker}, officer, his)
  await take('inquiry-ordered', {...members, words: 'รับประโยชน์', accused: his})
  await take('chair-informed')
  await take('order-served', {way: 'hand'}, officer, his)
  const {details} = await office.deps.db
    .selectFrom('docketStep')
    .select('details')
    .where('kind', '=', 'inquiry-ordered')
    .executeTakeFirstOrThrow()
  const present: string[] = JSON.parse(details).members.map(({key}: {key: string}) => key)
  const meet = (purpose: string) => take('meeting', {purpose, present, place: marker, words: marker})
  await meet('first')
  await take('statement', {
    of: 'witness',
    name: `นาง${marker} เห็นจริง`,
    post: marker,
    place: marker,
    words: marker,
    present,
  })
  await write({kind: 'evidence', details: {}, words: marker, uploads: [toUpload(file('evidence'))]} as never)
  await meet('charge')
  await take('charged', {...chargeInput, signers: present.slice(1, 2)}, officer, his)
  await take('charge-served', {way: 'hand'}, officer, his)
  await take('heard', {answer: 'denies', words: 'เป็นเงินกู้ยืม'}, officer, his)
  await meet('opinion')
  await take('inquiry-reported', {
    ...inquiryReportInput,
    words: marker,
    guilt1: 'serious',
    section1: chargeInput.section,
    penalty1: 'ไล่ออก',
  })
  t.is((await send('grounds-decided', {grounds: 'minor', words: marker}, officer, other)).status, 200)
  return {...docket, links: linksIn([(await chief.getJson(entered.location ?? '')).json(), await page(chief)])}
}

once('users who are involved in a case or not assigned to it see no trace of it at any URL', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  disablePermissionReplay(office.deps)
  const {deps, bySystem, officer, accused, head, chief} = office
  await bySystem((tx) =>
    changeSetting(tx, 'report.open', {value: 'on', from: null, to: null, reason: 'เปิด', version: 0}),
  )
  for (const name of Object.values(members)) await office.colleague(name, [], {positionTitle: 'นิติกร'})
  const outsiders = await outsidersOf(t, office)
  // Assigns an outsider to a second case against the same accused. That user can then open the case pages, which must
  // still reveal nothing about the first case.
  const known = await office.docket({receivedOn: '2026-12-20'})
  await head.postJson(`${known.address}/duties/new`, {official: 'ผู้ hr-officer'})
  const more = [
    known.address,
    `${known.address}/steps/new/joined`,
    ...['complaints', 'cases'].flatMap((list) =>
      ['state=all', 'q=จำเลย'].map((query) => `/integrity/${list}?${query}`),
    ),
    ...['Docket', 'DocketStep', 'Decision', 'Check'].map((subject) => `/trail?subject=${subject}`),
    `/trail?account=${officer.accountId}`,
    `/accounts/${officer.accountId}`,
    '/compliance/years/2570',
    '/compliance/rules/prime-minister/complaint-answered-in-15-days',
    ...['', '/record'].map((page) => `/personnel/officials/${accused.officialId}${page}`),
  ]
  await night(office)
  const before = await snapshotAllPages(outsiders.all, more)
  const earlier = await loadRowIdsByTable(deps)

  const {links, address: path} = await secretDockets(t, office, outsiders)
  t.notRegex(
    (await outsiders.admin.getJson('/health'))
      .json()
      .jobs.map(({title}: {title: string}) => title)
      .join(),
    /ลับ/,
  )
  await runJobs(deps)
  const rows = await loadRowIdsByTable(deps, earlier)
  const secrets = await secretsOf(office, rows)
  const after = await snapshotAllPages(outsiders.all, more, before)
  // Only `/recorded-later`, as seen by the chief auditor, may change. That page deliberately shows how late each step
  // of a case was entered, even though the chief auditor has no part in the case.
  const isGapList = (page: string) => /^\/recorded-later\S* as chief-auditor/.test(page)
  t.deepEqual(
    describeChangedPages(before, after).filter((page) => !isGapList(page)),
    [],
  )
  t.deepEqual(findSecretsInPages(after, secrets), [])
  t.deepEqual(await findExistenceLeaks(outsiders.all, rows, links), [])

  t.true(
    (rows.get('rule_result')?.length ?? 0) > 0 && (rows.get('file')?.length ?? 0) > 2,
    'there was something to find',
  )
  t.not(findSecretsInPages(new Map([[path, await chief.get(path)]]), secrets).length, 0, 'its keeper finds it')
})

once('the governor sees no trace of a docket about the governor, nor of its approval request', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  disablePermissionReplay(office.deps)
  const {deps, governor, chief} = office
  await night(office)
  const before = await snapshotAllPages({governor}, [])
  const earlier = await loadRowIdsByTable(deps)
  const {send, sign, page} = await office.docket({title: marker, what: marker}, [governor])
  const screened = await send('screened', {end: 'other-commander', words: marker})
  t.is(screened.status, 200, screened.text)
  const links = linksIn(await page())
  await sign([chief])
  await runJobs(deps)
  const rows = await loadRowIdsByTable(deps, earlier)
  const after = await snapshotAllPages({governor}, [], before)
  t.deepEqual([...describeChangedPages(before, after), ...findSecretsInPages(after, await secretsOf(office, rows))], [])
  t.deepEqual(await findExistenceLeaks({governor}, rows, links, 'of dockets'), [])
})

once(
  'a docket’s agenda item and order do not reveal the docket to users without access to it, including a recused committee member',
  async (t) => {
    const office = await setUpSubcommitteeOffice(t)
    disablePermissionReplay(office.deps)
    const {deps, colleague, seat, head, accused, members, reported} = office
    const kin = await seat(await colleague('ญาติ สนิท'))
    const entry = {kinship: 'sibling', relative: kin.name, neededFor: 'committee', basis: 'แจ้งเอง'}
    await head.post(`/personnel/officials/${accused.officialId}/entries/family`, entry)
    const outsiders = {
      kin,
      accused,
      officer: await colleague('อื่น ไกลเรื่อง', ['hr-officer']),
      others: await colleague('หลาย หน้าที่', ['administrator', 'deputy-governor', 'chief-auditor', 'unit-head']),
    }
    const earlier = await loadRowIdsByTable(deps)
    const {take, write, page} = await reported({title: marker, what: marker})
    await write({kind: 'evidence', details: {}, words: marker, uploads: [toUpload(file('evidence'))]} as never)
    await take('sent-to-committee', {to: 'province', words: marker})
    const meeting = await office.meeting()
    const item = await meeting.place()
    await meeting.invite()
    await meeting.open()
    const read = await members[1]?.getJson(`/integrity/items/${item.split('/').at(-1)}`)
    t.true(read?.text.includes(marker), 'the other members read the file')
    await meeting.resolve(item)
    await take('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})
    await take('penalty-ordered', {penalty: 'ไล่ออก', section: chargeInput.section, words: marker})
    await runJobs(deps)

    // Outsiders may know that the meeting took place and that an order exists, even though the case is secret. Leave the
    // audit events and compliance results out of this leak check.
    const rows = await loadRowIdsByTable(deps, earlier)
    for (const table of ['event', 'rule_result']) rows.delete(table)
    const order = `/personnel/orders/${rows.get('personnel_order')?.[0]?.id}`
    const more = [
      ...['', '/print', '/invitation', '/room', '/minutes'].map((end) => meeting.address + end),
      ...[item, order, `${order}/print`, `/resolutions/${rows.get('resolution')?.[0]?.id}`],
      ...['', '/record', '/entries/penalty'].map((end) => `/personnel/officials/${accused.officialId}${end}`),
    ]
    const links = linksIn([await page(), read?.json(), `/integrity/items/${item.split('/').at(-1)}`])
    t.deepEqual(findSecretsInPages(await snapshotAllPages(outsiders, more), await secretsOf(office, rows)), [])
    t.deepEqual(await findExistenceLeaks(outsiders, rows, links, 'of dockets'), [])
  },
)

once('open or acknowledged alerts about a docket change no page for the users whom the docket concerns', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  disablePermissionReplay(office.deps)
  const {deps, colleague, head, chief, governor} = office
  const auditor = await colleague('ตรง ตรวจดี', ['chief-auditor'])
  const outsiders = {head, auditor, admin: await colleague('แอด ระบบ', ['administrator'])}
  const more = ['/alerts', '/alerts?show=acknowledged', '/trail?subject=Alert', `/trail?account=${governor.accountId}`]
  await night(office)
  const before = await snapshotAllPages(outsiders, more)
  const {address} = await office.docket({title: marker, what: auditor.name}, [head, outsiders.admin])
  for (const form of ['withdrawal', 'reinstatement', 'withdrawal'])
    t.is((await chief.post(`${address}/${form}`, {reason: marker})).status, 303)
  t.is((await governor.post('/alerts', {ids: String((await readOpenAlerts(governor))[0]?.id)})).status, 303)
  await runJobs(deps)
  t.deepEqual(describeChangedPages(before, await snapshotAllPages(outsiders, more, before)), [])
  t.is((await auditor.get(address)).status, 404)
})
