import type {ExecutionContext} from 'ava'
import type {DocketStepName, InquiryMember} from '#modules/integrity/docket/details.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {listInquiryMembers} from '#modules/integrity/inquiry/members.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import type {Client} from '../../app.ts'
import {setUpComplaintCaseOffice, type TestOfficialClient} from './dockets.ts'

export const chargeInput = {
  act: 'เรียกเงินสองหมื่นบาทเพื่อแลกกับการเบิกจ่ายค่าจ้าง',
  whenWhere: '3 กันยายน 2569 ที่ห้องทำงาน',
  section: 'มาตรา 85 (1)',
  words: 'พยานบุคคลและรายการโอนเงินยืนยันตรงกัน',
  answerDays: '15',
}

export const inquiryReportInput = {found: 'มีการรับเงินจริง', words: 'รายการโอนเงินมีน้ำหนักมากกว่าคำปฏิเสธ'}

const usualNames = {chair: 'ประธาน เที่ยงธรรม', lawyer: 'นิติ รู้กฎ', secretary: 'เลขา จดครบ'}

/** The office of `setUpComplaintCaseOffice`, with three officials fit to be an inquiry committee. */
export async function setUpDisciplinaryInquiryOffice(t: ExecutionContext, names = usualNames) {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, colleague, bySystem, officer} = office
  const chair = await colleague(names.chair, [], {positionLevel: 'ชำนาญการพิเศษ'})
  const lawyer = await colleague(names.lawyer, [], {positionTitle: 'นิติกร'})
  const secretary = await colleague(names.secretary)
  const order = {words: 'รับประโยชน์จากการเบิกจ่าย', chair: chair.name, members: lawyer.name, secretary: secretary.name}

  /** Sets the current date. */
  function turnTo(day: string): void {
    deps.clock.today = () => day
  }

  async function night() {
    const id = await scheduleJob(deps.db, {kind: 'integrity.follow-members'})
    await runJobs(deps)
    return deps.db.selectFrom('job').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  }

  /**
   * Creates a disciplinary case that has passed screening. For each accused, records the decision that there are
   * grounds to suspect a minor or serious offence. If `grounds` is null, that decision is not recorded.
   */
  async function caseOf(grounds: 'minor' | 'serious' | null = 'serious', ...args: Parameters<typeof office.docket>) {
    const docket = await office.docket(...args)
    const {id, accusedIds, put, take, page} = docket
    await put('screened', {end: 'ours', proposedOn: '2026-10-02'}, '2026-10-02')
    for (const who of grounds ? accusedIds : [])
      await put('grounds-decided', {grounds: grounds ?? 'minor', corruption: grounds === 'serious'}, '2026-11-02', who)
    const dossier = () => bySystem((tx) => lockDocket(tx, id))
    const members = async (): Promise<InquiryMember[]> => listInquiryMembers(await dossier(), deps.clock.today())
    const keysOf = async (...people: TestOfficialClient[]) => {
      const all = await members()
      return people.map(({officialId}) => all.find((member) => member.officialId === officialId)?.key ?? '')
    }
    const meeting = async (purpose: string, ...people: TestOfficialClient[]) => ({
      purpose,
      place: 'ห้องประชุมชั้น 3',
      words: 'ที่ประชุมเห็นชอบ',
      present: await keysOf(...(people.length > 0 ? people : [chair, lawyer, secretary])),
    })

    /** Appoints the committee, informs its chair and serves the order. */
    async function appoint(more: Record<string, string> = {}): Promise<void> {
      await take('inquiry-ordered', {...order, accused: accusedIds, ...more})
      await take('chair-informed')
      for (const who of accusedIds) await take('order-served', {way: 'hand'}, officer, who)
    }

    /** Runs the inquiry from the committee's first meeting to the meeting at which it forms its opinion. */
    async function inquire(): Promise<void> {
      for (const purpose of ['first', 'charge']) await take('meeting', await meeting(purpose))
      for (const who of accusedIds) {
        await take('charged', {...chargeInput, signers: await keysOf(secretary)}, officer, who)
        await take('charge-served', {way: 'hand'}, officer, who)
        await take('heard', {answer: 'denies', words: 'เป็นเงินกู้ยืม'}, officer, who)
      }
      await take('meeting', await meeting('opinion'))
    }

    const kindsIn = (ways: {kind: DocketStepName}[]) => ways.map(({kind}) => kind)
    const next = async (who: Client = officer) => kindsIn((await page(who)).next).filter((kind) => kind !== 'told')
    const possible = async () => kindsIn((await page(officer)).otherWays)
    const latest = async (kind: DocketStepName) =>
      (await page()).steps.find((step: {kind: string}) => step.kind === kind)
    /** Returns the HTML of the document for the latest step of this type. */
    const paper = async (kind: DocketStepName) => (await officer.get((await latest(kind)).paper)).text
    const opens = (...people: Client[]) =>
      Promise.all(people.map(async (who) => (await who.get(docket.address)).status === 200))
    return {...docket, dossier, members, keysOf, meeting, appoint, inquire, next, possible, latest, paper, opens}
  }
  return {...office, chair, lawyer, secretary, order, turnTo, night, caseOf}
}

export const witnessStatementInput = {
  of: 'witness',
  name: 'นางสมพร เห็นจริง',
  post: 'เจ้าของร้านสมพรการช่าง',
  place: 'ศาลากลาง',
  words: 'เห็นการรับเงิน',
}

export const seriousGuiltInput = {guilt1: 'serious', section1: 'มาตรา 85 (1)', penalty1: 'ไล่ออก'}
