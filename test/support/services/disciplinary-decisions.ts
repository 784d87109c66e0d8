import type {ExecutionContext} from 'ava'
import type {Penalty} from '#modules/committee'
import type {DocketStepDetails} from '#modules/integrity/docket/details.ts'
import {officialPath} from '#modules/personnel'
import type {Client} from '../app.ts'
import {setUpComplaintCaseOffice, type TestOfficialClient} from '../modules/integrity/dockets.ts'

export const offenceInput = {section: 'มาตรา 85 (1)', words: 'เรียกรับเงินจากผู้รับจ้างก่อนเบิกจ่าย'}
export const salaryDeductionInput = {
  ...offenceInput,
  section: '82 (2)',
  penalty: 'ตัดเงินเดือน',
  cutPercent: '4',
  cutMonths: '3',
}
export const reprimandInput = {...offenceInput, section: '82 (2)', penalty: 'ภาคทัณฑ์', leniency: 'slight'}
export const salaryReductionInput = {...salaryDeductionInput, penalty: 'ลดเงินเดือน', cutMonths: ''}
export const suspensionInput = {how: 'suspended', cause: 'prosecuted', ground: 'disturbs', words: 'ถูกฟ้องคดีอาญา'}
export const appealRulingInput = {by: 'commission', letter: 'อ. 12/2570'}

/** Sets up the office of `setUpComplaintCaseOffice` with functions that create disciplinary cases ready for a decision. */
export async function setUpDisciplinaryDecisionOffice(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, head, officer} = office
  const accused = await office.colleague('ผิด วินัยจริง', [], {salary: 2_845_500})

  async function begun(grounds: 'minor' | 'serious', against: TestOfficialClient = accused) {
    const docket = await office.docket({}, [against])
    const [accusedId = null] = docket.accusedIds
    const put = <K extends keyof DocketStepDetails>(kind: K, details: DocketStepDetails[K], onDay = '2026-12-01') =>
      docket.put(kind, details, onDay, accusedId)
    await docket.put('screened', {end: 'ours', proposedOn: '2026-10-02'}, '2026-10-02')
    await put('grounds-decided', {grounds, corruption: false}, '2026-10-20')
    const kindsOf = (ways: {kind: string}[]) => ways.map(({kind}) => kind).filter((kind) => kind !== 'told')
    const nextSteps = async () => kindsOf((await docket.page(officer)).next)
    /** Returns the text of the docket's newest document. */
    const paper = async () =>
      (await officer.get((await docket.page(officer)).steps[0].paper)).text.replace(/<[^>]*>/g, '').replace(/\s+/g, ' ')
    const heard = () => put('heard', {answer: 'admits'})
    const resolve = (penalty: Penalty | null, guilt: 'none' | 'minor' | 'serious' = 'serious') =>
      put('resolved', {by: 'province', resolutionId: null, guilt, penalty}, '2026-12-20')
    return {...docket, put, nextSteps, paper, heard, resolve}
  }
  async function minor(against?: TestOfficialClient) {
    const docket = await begun('minor', against)
    await docket.heard()
    return docket
  }
  async function serious(penalty: Penalty = 'ไล่ออก', against?: TestOfficialClient) {
    const docket = await begun('serious', against)
    await docket.resolve(penalty)
    return docket
  }
  const file = ({officialId}: TestOfficialClient = accused) =>
    deps.db.selectFrom('official').selectAll().where('id', '=', officialId).executeTakeFirstOrThrow()
  const notesPath = `${officialPath(accused.officialId)}/entries/penalty`
  const notes = async (who: Client = head) =>
    (await who.getJson(notesPath)).json().items.map(({what}: {what: string}) => what)
  const orders = () => deps.db.selectFrom('personnelOrder').selectAll().orderBy('id').execute()
  return {...office, accused, begun, minor, serious, file, notes, notesAddress: notesPath, orders}
}
