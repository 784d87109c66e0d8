// A copy of the example province, in which its users create the documents that the example data lacks.
import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {demoPeople} from '#example/people.ts'
import {type Client, serve, testDay} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {signedInClient} from '../../../support/people.ts'
import {disablePermissionReplay} from '../../../support/permissions/replay.ts'
import type {SampleCandidate} from '../candidates.ts'
import {postFormOrThrow, type SampleOffice, submitPrefilledForm} from './office.ts'

export async function openExampleOffice(t: ExecutionContext): Promise<SampleOffice> {
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const clients = new Map<string, Client>()
  for (const {account} of demoPeople) clients.set(account, await signedInClient(deps, nobody, account))
  return {
    deps,
    clientFor: (reader) => clients.get(reader) ?? nobody,
    extras: [...(await formsWithCodes(deps)), ...(await decorationLists(deps))],
  }
}

/**
 * Lists URLs from which to print a sample list of royal decoration nominees. The tests normally take one sample per
 * route. This list shares its route with the staff development plan, so it would otherwise be missed.
 */
async function decorationLists({db}: Deps): Promise<SampleCandidate[]> {
  const lists = await db
    .selectFrom('developmentDocument')
    .select('id')
    .where('matter', '=', 'decoration-list')
    .execute()
  const pattern = '/duties/development/documents/:id/print'
  return lists.map(({id}) => ({
    name: 'decoration-list',
    pattern,
    address: pattern.replace(':id', id),
    reader: 'hr-head',
  }))
}

/**
 * Lists form submissions that may produce a sample receipt or invitation slip. These documents cannot simply be opened
 * by URL, because they contain a code that is shown only once, in the form's response.
 */
async function formsWithCodes({db}: Deps): Promise<SampleCandidate[]> {
  const matters = await db.selectFrom('matter').select(['id', 'version']).orderBy('id', 'desc').limit(10).execute()
  const complainants = await db.selectFrom('complainant').select(['id', 'docketId']).orderBy('id').execute()
  const treasury = await db
    .selectFrom('unit')
    .select('id')
    .where('name', '=', 'สำนักงานคลังจังหวัดมุกดาหาร')
    .executeTakeFirstOrThrow()
  return [
    ...matters.map(
      ({id, version}): SampleCandidate => ({
        name: 'damrongtham-receipt',
        pattern: '/damrongtham/matters/:id/code',
        address: `/damrongtham/matters/${id}/code`,
        reader: 'centre-head',
        form: {reason: 'ผู้ร้องทำใบรับเรื่องสูญหาย', version: String(version)},
      }),
    ),
    ...complainants.map(
      ({id, docketId}): SampleCandidate => ({
        name: 'integrity-receipt',
        pattern: '/integrity/dockets/:id/complainant/:complainant/receipt',
        address: `/integrity/dockets/${docketId}/complainant/${id}/receipt`,
        reader: 'hr-head',
        form: {},
      }),
    ),
    {
      name: 'accounts-invitation-slips',
      pattern: '/accounts/from-register',
      address: '/accounts/from-register',
      reader: 'hr-head',
      form: {[`take-${treasury.id}`]: 'yes', delivery: 'slips'},
    },
  ]
}

async function sendQualityReport({deps: {db}, clientFor}: SampleOffice) {
  const {id} = await db
    .selectFrom('qualityAssessment')
    .select('id')
    .where('reportedOn', 'is not', null)
    .orderBy('id')
    .executeTakeFirstOrThrow()
  await submitPrefilledForm(clientFor('chief-auditor'), `/audit/quality/assessments/${id}/sending`, {
    sentOn: testDay,
    sentLetter: 'มห 0017.6/901',
  })
}

async function discloseImpairment({deps: {db}, clientFor}: SampleOffice) {
  const chief = clientFor('chief-auditor')
  const {id} = await db.selectFrom('engagement').select('id').where('state', '=', 'planned').executeTakeFirstOrThrow()
  const team = `/audit/engagements/${id}/team`
  await submitPrefilledForm(chief, `${team}/impairments/new`, {what: 'เคยเป็นที่ปรึกษาของโครงการที่จะตรวจสอบ'})
  const impairment = await db.selectFrom('impairment').select('id').executeTakeFirstOrThrow()
  await submitPrefilledForm(chief, `${team}/impairments/${impairment.id}/disclosure`, {
    safeguard: 'มอบหมายให้ผู้ตรวจสอบภายในคนอื่นตรวจสอบและสอบทานโครงการดังกล่าว',
    disclosureLetter: 'มห 0017.6/902',
  })
}

async function sendResolutionLetter({deps: {db}, clientFor}: SampleOffice) {
  const {resolutionId} = await db
    .selectFrom('resolutionTask')
    .select('resolutionId')
    .orderBy('id')
    .executeTakeFirstOrThrow()
  await submitPrefilledForm(clientFor('secretary'), `/resolutions/${resolutionId}/letters/new`, {
    addressee: 'คลังจังหวัดมุกดาหาร',
    letter: 'มห 0017.5/903',
    sentOn: testDay,
  })
}

async function sendOversightLetter({deps: {db}, clientFor}: SampleOffice) {
  const secretary = clientFor('secretary')
  const {projectId} = await db.selectFrom('oversightVisit').select('projectId').executeTakeFirstOrThrow()
  const project = `/oversight/${projectId}`
  const advice = {
    addressee: 'governor',
    text: 'ควรกำชับให้หน่วยงานเจ้าของโครงการติดตั้งป้ายเตือนและไฟส่องสว่างบริเวณก่อสร้าง เพื่อความปลอดภัยของผู้ใช้ทาง',
    dueOn: '15/2/2570',
  }
  await postFormOrThrow(secretary, `${project}/advice`, advice)
  const [draft] = (await secretary.getJson(project)).json().drafts
  await postFormOrThrow(secretary, draft.edit, {...advice, letter: 'มห 0017.2/914', sentOn: testDay, version: '1'})
}

async function handOutSecretCopy({deps: {db}, clientFor}: SampleOffice) {
  const secretary = clientFor('secretary')
  const {id, meetingId} = await db
    .selectFrom('agendaItem')
    .select(['id', 'meetingId'])
    .where('secrecy', '<>', 'open')
    .where('state', '=', 'waiting')
    .executeTakeFirstOrThrow()
  const path = `/meetings/${meetingId}/items/${id}/copies`
  const [member] = (await secretary.getJson(path)).json().form.fields.memberIds.options
  await submitPrefilledForm(secretary, path, {memberIds: member.value})
}

async function writePersonalNote({deps: {db}, clientFor}: SampleOffice) {
  const called = db.selectFrom('meeting').select('id').where('state', '=', 'called')
  const {id, meetingId} = await db
    .selectFrom('agendaItem')
    .select(['id', 'meetingId'])
    .where('meetingId', 'in', called)
    .orderBy('id')
    .executeTakeFirstOrThrow()
  await postFormOrThrow(clientFor('secretary'), `/meetings/${meetingId}/items/${id}/note`, {
    text: 'เตรียมเอกสารประกอบเพิ่มเติม',
    was: '',
  })
}

async function sendCentreReport({clientFor}: SampleOffice) {
  await submitPrefilledForm(clientFor('centre-head'), '/damrongtham/reports/sending?month=2026-12', {
    reason: 'ส่งรายงานฉบับสมบูรณ์',
  })
}

/**
 * Reveals a petitioner's identity. The postal copy of a letter shows the petitioner's name, so it opens only after a
 * reason is given.
 */
async function revealPetitioner({deps: {db}, clientFor}: SampleOffice) {
  const {id, matterId} = await db
    .selectFrom('telling')
    .select(['id', 'matterId'])
    .where('id', 'in', db.selectFrom('issuedPaper').select('subjectId'))
    .orderBy('id', 'desc')
    .executeTakeFirstOrThrow()
  await submitPrefilledForm(clientFor('centre-head'), `/damrongtham/matters/${matterId}/telling/${id}/copy`)
}

/**
 * Submits the year-end score sheet for approval. This produces samples of the agencies' result notices, which are
 * printed with the pending approval request.
 */
async function proposeClosingSheet({clientFor}: SampleOffice) {
  const hr = clientFor('hr-head')
  const closing = await postFormOrThrow(hr, '/agreements/closings/new?year=2569', {})
  await postFormOrThrow(hr, `${closing}/proposal`, {route: 'governor'})
}

export const exampleDocumentCreators = [
  proposeClosingSheet,
  sendQualityReport,
  discloseImpairment,
  sendResolutionLetter,
  sendOversightLetter,
  handOutSecretCopy,
  writePersonalNote,
  sendCentreReport,
  revealPetitioner,
]
