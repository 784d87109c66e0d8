// Creates disciplinary cases that produce the step documents which the example province lacks.
import type {ExecutionContext} from 'ava'
import type {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {
  chargeInput,
  inquiryReportInput,
  setUpDisciplinaryInquiryOffice,
} from '../../../support/modules/integrity/inquiries.ts'
import {
  salaryDeductionInput,
  setUpDisciplinaryDecisionOffice,
  suspensionInput,
} from '../../../support/services/disciplinary-decisions.ts'
import {buildSingleUserSampleOffice, type SampleOffice} from './office.ts'

/** Gives a test office a realistic letterhead, and assigns its case officer to the HR group. */
async function withLetterhead({deps, head, officer, named}: Awaited<ReturnType<typeof setUpComplaintCaseOffice>>) {
  const office = await buildSingleUserSampleOffice(deps, head)
  const posting = {unitId: named('กลุ่มงานบริหารทรัพยากรบุคคล').id, positionTitle: 'นักทรัพยากรบุคคล'}
  await deps.db.updateTable('official').set(posting).where('id', '=', officer.officialId).execute()
  return office
}

async function inquiries(t: ExecutionContext): Promise<SampleOffice> {
  const province = await setUpDisciplinaryInquiryOffice(t, {
    chair: 'ประสิทธิ์ วงศ์คำ',
    lawyer: 'ธีระ แสนสุข',
    secretary: 'มานพ ศรีบุญเรือง',
  })
  const {caseOf, order, lawyer, colleague, turnTo} = province
  const office = await withLetterhead(province)

  const resumed = await caseOf('serious', {}, [await colleague('ไพโรจน์ นาโสก')])
  await resumed.appoint({letter: 'ลับ 101/2570'})
  await resumed.inquire()
  await resumed.take('inquiry-reported', {
    ...inquiryReportInput,
    guilt1: 'serious',
    section1: chargeInput.section,
    penalty1: 'ไล่ออก',
  })
  await resumed.take('inquiry-resumed', {letter: 'ลับ 103/2570', words: 'ให้สอบพยานฝ่ายผู้ถูกกล่าวหาเพิ่มเติม'})

  const {appoint, take, meeting, keysOf, latest} = await caseOf('serious', {}, [await colleague('วีระ โพนทราย')])
  await appoint({letter: 'ลับ 102/2570'})
  await take('meeting', await meeting('first'))
  const [member = ''] = await keysOf(lawyer)
  await take('objection', {member, ground: 'quarrel', words: 'กรรมการเคยฟ้องร้องผู้ถูกกล่าวหาเป็นคดีแพ่ง'})
  await take('objection-decided', {
    letter: 'ลับ 104/2570',
    objection: (await latest('objection')).id,
    outcome: 'upheld',
    words: 'ตรวจสอบแล้วพบว่าเคยมีคดีต่อกันจริง',
  })
  const successor = await colleague('วิชัย ธรรมรักษ์', [], {positionTitle: 'นิติกร'})
  await take('members-changed', {
    letter: 'ลับ 105/2570',
    ...order,
    members: successor.name,
    words: 'ผู้ถูกกล่าวหาคัดค้านกรรมการและคำคัดค้านฟังขึ้น',
  })
  turnTo('2027-05-07')
  await take('extended', {letter: 'มห 0017.5/6', of: 'inquiry', days: '60', words: 'ยังรอเอกสารจากธนาคาร'})
  turnTo('2027-08-04')
  await take('delay-reported', {letter: 'มห 0017.5/7', to: 'ประธาน อ.ก.พ. กระทรวงการคลัง', words: 'พยานสำคัญอยู่ต่างประเทศ'})
  return office
}

async function decisions(t: ExecutionContext): Promise<SampleOffice> {
  const province = await setUpDisciplinaryDecisionOffice(t)
  const {begun, minor, colleague} = province
  const office = await withLetterhead(province)

  const suspended = await begun('serious', await colleague('สมพร ดงหลวง'))
  await suspended.take('suspended', {...suspensionInput, words: 'พนักงานอัยการยื่นฟ้องต่อศาลในข้อหาเรียกรับเงินจากผู้รับจ้าง'})
  const removed = await begun('serious', await colleague('สุชาติ หว้านใหญ่'))
  await removed.take('suspended', {
    ...suspensionInput,
    how: 'removed',
    cause: 'suspected',
    words: 'พนักงานสอบสวนแจ้งข้อหายักยอกเงินของทางราชการ',
  })
  const discharged = await minor(await colleague('อนันต์ หนองสูง'))
  await discharged.take('discharged', {letter: 'ลับ 106/2570', way: 'no-guilt', words: 'พยานหลักฐานฟังไม่ได้ว่ามีการรับเงิน'})

  const amended = await minor(await colleague('ประยูร ดอนตาล'))
  await amended.take('penalty-ordered', {...salaryDeductionInput, words: 'มาปฏิบัติราชการสาย 9 ครั้ง'})
  await amended.take('amended', {
    letter: 'ลับ 107/2570',
    step: (await amended.page()).steps[0].id,
    was: '9 ครั้ง',
    reads: '6 ครั้ง',
    words: 'คำสั่งดังกล่าวพิมพ์จำนวนครั้งคลาดเคลื่อน',
  })
  const revoked = await minor(await colleague('บุญมี คำสร้อย'))
  await revoked.take('penalty-ordered', salaryDeductionInput)
  await revoked.take('revoked', {
    letter: 'ลับ 108/2570',
    step: (await revoked.page()).steps[0].id,
    words: 'คำสั่งดังกล่าวกำหนดอัตราโทษไม่ถูกต้อง',
  })
  province.deps.clock.today = () => '2027-08-04'
  await suspended.take('brought-back', {words: 'ศาลมีคำพิพากษาถึงที่สุดให้ยกฟ้อง'})
  return office
}

async function referralsAndGrievances(t: ExecutionContext): Promise<SampleOffice> {
  const province = await setUpDisciplinaryDecisionOffice(t)
  const {docket, colleague} = province
  const office = await withLetterhead(province)

  const {put, take, page} = await docket({}, [await colleague('สมคิด บางทราย')])
  await put('screened', {end: 'anti-corruption', proposedOn: '2026-10-02'}, '2026-10-02')
  await take('sent-on', {to: 'เลขาธิการคณะกรรมการ ป.ป.ช.', letter: 'มห 0017.5/3'})
  await take('hand-over-received', {
    sent: (await page()).steps[0].id,
    receipt: 'ปช 88/2570',
    receiver: 'นางสาวอรทัย พรหมมา',
  })
  await take('finding-received', {
    finder: 'nacc',
    offence: 'corruption',
    letter: 'ปช 0026/1',
    words: 'เรียกรับเงินจากผู้รับจ้าง',
  })
  await take('review-asked', {letter: 'มห 0017.5/4', words: 'มีหลักฐานใหม่ว่าเงินดังกล่าวเป็นเงินกู้ยืม'})

  const {name, officialId} = await colleague('สุเมธ คำอาฮวน')
  const aggrieved = {officialId, name: `${name} ตำแหน่งนักวิชาการเงินและบัญชีชำนาญการ สำนักงานคลังจังหวัดมุกดาหาร`}
  async function grievance() {
    const filed = await docket(
      {kind: 'grievance', title: 'ร้องทุกข์เรื่องการมอบหมายงาน', what: 'ได้รับมอบหมายงานไม่ตรงกับตำแหน่ง'},
      [],
    )
    await filed.put('grievance-filed', {causeKnownOn: '2026-09-20', aggrieved}, '2026-10-01')
    return filed
  }
  await (await grievance()).take('grievance-sent', {to: 'ปลัดกระทรวงมหาดไทย', letter: 'มห 0017.5/5'})
  await (await grievance()).take('grievance-decided', {outcome: 'dismissed', words: 'งานที่มอบหมายอยู่ในหน้าที่ของตำแหน่ง'})
  return office
}

export const disciplinarySampleOfficeBuilders = [inquiries, decisions, referralsAndGrievances]
