// A province that issues every kind of personnel order itself. Most orders of the example come from ministries.
import type {ExecutionContext} from 'ava'
import type {OrderKind} from '#modules/personnel/order/order.ts'
import {runJobs} from '#services/jobs'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {
  buildSingleUserSampleOffice,
  postFormOrThrow,
  type SampleFormFields,
  type SampleOffice,
  submitPrefilledForm,
} from './office.ts'

const civilServiceAct = (sections: string) => `มาตรา ${sections} แห่งพระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551`
const administrationAct = 'พระราชบัญญัติระเบียบบริหารราชการแผ่นดิน พ.ศ. 2534'
const appointment = civilServiceAct('57 และมาตรา 63')
const probation = civilServiceAct('57 และมาตรา 59')

const firstNames = ['กิตติ', 'ชาญชัย', 'ณรงค์', 'ธีระ', 'ประวิทย์']
const surnames = ['แสงโขง', 'ภูผา', 'คำชะอี', 'ศรีมุกดา', 'ดอนตาล']

export async function openOrderSamplesOffice(t: ExecutionContext): Promise<SampleOffice> {
  const {deps, as, named, province, treasury, official, inForce} = await setUpPersonnelOrderOffice(t)
  const hr = await as({roles: ['hr-head'], name: 'นางสาวศิริพร ศรีลาไพร'})
  const governor = await as({roles: ['governor'], name: 'นายเกรียง เมืองมั่น'})
  const office = await buildSingleUserSampleOffice(deps, hr)
  const toUnitId = named('สำนักงานจังหวัดมุกดาหาร').id
  let count = 1

  /**
   * Creates an official with an account, and returns the fields of an order entry for that official. `file` overrides
   * values of the personnel file.
   */
  async function line(fields: SampleFormFields = {}, file: Record<string, string> = {}): Promise<SampleFormFields> {
    count += 1
    const name = {firstName: firstNames[count % 5] ?? '', surname: surnames[Math.floor(count / 5) % 5] ?? ''}
    const {id: officialId} = await insertOfficialFromForm(deps, count, treasury, {...name, ...file})
    await as({officialId, name: `นาย${name.firstName} ${name.surname}`})
    return {officialId, ...fields}
  }

  async function propose(heading: SampleFormFields, ...lines: SampleFormFields[]) {
    const order = await postFormOrThrow(hr, '/personnel/orders', {effectiveOn: '15/1/2570', ...heading})
    for (const fields of lines) await postFormOrThrow(hr, `${order}/lines`, {...fields, unusualConfirmed: 'yes'})
    return {order, request: await submitPrefilledForm(hr, `${order}/proposal`, {route: 'governor'})}
  }

  /** Drafts, submits, signs and numbers an order, and returns its ID. */
  async function issue(
    kind: OrderKind,
    subject: string,
    heading: SampleFormFields,
    ...lines: SampleFormFields[]
  ): Promise<string> {
    try {
      const {order, request} = await propose({kind, subject, ...heading}, ...lines)
      await postFormOrThrow(governor, `${request}/signature`, {outcome: 'approve', version: '1'})
      await submitPrefilledForm(hr, `${order}/issue`)
      await runJobs(deps)
      return order.slice(order.lastIndexOf('/') + 1)
    } catch (cause) {
      throw new Error(`order ${kind}: ${(cause as Error).message}`, {cause})
    }
  }

  const newPost = (toPositionNumber: string) => ({
    toUnitId,
    toPositionNumber,
    toPositionTitle: 'นักจัดการงานทั่วไป',
    toPositionType: 'วิชาการ',
    toPositionLevel: 'ชำนาญการ',
  })
  const appoints = {cites: appointment}
  await issue('relocate', 'ย้ายข้าราชการ', appoints, await line(newPost('201')))
  await issue('relocate', 'ย้ายข้าราชการ', appoints, await line(newPost('202')), await line(newPost('203')))
  const ministry = 'สำนักงานปลัดกระทรวงมหาดไทย'
  await issue(
    'transfer',
    'โอนข้าราชการ',
    appoints,
    await line({...newPost('204'), toDepartment: ministry, toRegisterKeeper: ministry, toPayer: ministry}),
  )
  const moving = await line({otherOffice: 'สำนักงานคลังจังหวัดนครพนม'})
  await issue('move-out', 'ย้ายข้าราชการ', appoints, moving)
  await issue('move-in', 'ย้ายข้าราชการ', {...appoints, effectiveOn: '1/4/2570'}, {...moving, ...newPost('205')})
  await issue('promote', 'เลื่อนข้าราชการ', appoints, await line(newPost('206'), {positionLevel: 'ปฏิบัติการ'}))
  await issue(
    'second',
    'ให้ข้าราชการไปช่วยราชการ',
    {preamble: 'เพื่อประโยชน์ของทางราชการ'},
    await line({toUnitId, untilOn: '30/6/2570'}),
  )

  const newcomer = {
    positionLevel: 'ปฏิบัติการ',
    enteredOn: '1/7/2569',
    positionSince: '1/7/2569',
    onProbationSince: '1/7/2569',
    probationEvaluations: '2',
  }
  await issue('probation-passed', 'ให้ข้าราชการรับราชการต่อไป', {cites: probation}, await line({}, newcomer))
  await issue('probation-failed', 'ให้ข้าราชการออกจากราชการ', {cites: probation}, await line({}, newcomer))
  await issue(
    'resign',
    'อนุญาตให้ข้าราชการลาออกจากราชการ',
    {cites: civilServiceAct('57 และมาตรา 109')},
    await line({submittedOn: '1/12/2569'}),
  )
  await issue(
    'retire',
    'ข้าราชการพ้นจากราชการเพราะเกษียณอายุ',
    {effectiveOn: '1/10/2570'},
    await line({}, {birthDate: '5/3/2510'}),
  )

  const employee = {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''}
  await issue(
    'renew',
    'ต่อสัญญาจ้างพนักงานราชการ',
    {preamble: 'ด้วยสัญญาจ้างเดิมครบกำหนด และผลการประเมินการปฏิบัติงานผ่านเกณฑ์'},
    await line({untilOn: '30/9/2571', contractNumber: '12/2570'}, employee),
  )
  await issue(
    'end-contract',
    'เลิกจ้างพนักงานราชการ',
    {preamble: 'ด้วยภารกิจตามสัญญาจ้างได้เสร็จสิ้นแล้ว'},
    await line({}, employee),
  )

  const salary = (fields: SampleFormFields) =>
    issue('salary', 'ให้ข้าราชการได้รับเงินเดือน', {cites: civilServiceAct('57')}, fields)
  await salary(await line({toSalary: '26,100'}))
  const mistyped = await line({toSalary: '26,020'})
  await issue(
    'correct',
    'แก้ไขคำสั่ง',
    {correctsOrderId: await salary(mistyped), preamble: 'เนื่องจากคำสั่งเดิมระบุอัตราเงินเดือนคลาดเคลื่อน'},
    {...mistyped, toSalary: '26,200'},
  )
  await issue('cancel', 'ยกเลิกคำสั่ง', {
    preamble: 'เนื่องจากคำสั่งเดิมซ้ำกับคำสั่งของกรมต้นสังกัด',
    correctsOrderId: await salary(await line({toSalary: '26,300'})),
  })

  await insertOfficialFromForm(deps, 90, treasury, {firstName: 'สิทธิชัย', positionTitle: 'คลังจังหวัด'})
  // The next orders appoint acting officials and delegate signing authority. Give them a future effective date, so that
  // the governor remains the signer of all sample orders.
  const power = {cites: administrationAct, effectiveOn: '1/2/2570'}
  const acting = {position: 'นักวิชาการเงินและบัญชีชำนาญการ', untilOn: '28/2/2570'}
  await issue(
    'act-in',
    'ให้ข้าราชการรักษาการในตำแหน่ง',
    {...power, preamble: 'ด้วยคลังจังหวัดไม่อาจปฏิบัติราชการได้', cites: civilServiceAct('68')},
    await line({...acting, office: 'unit-head', toUnitId: treasury}),
  )
  await issue(
    'act-for',
    'แต่งตั้งผู้รักษาราชการแทน',
    {...power, preamble: 'ด้วยหัวหน้าสำนักงานจังหวัดไม่อาจปฏิบัติราชการได้'},
    await line({...acting, office: 'head-of-office', toUnitId}),
  )
  const limits = {matters: 'personnel-order', agencies: treasury, limit: '500,000'}
  await issue(
    'delegate',
    'มอบอำนาจให้ปฏิบัติราชการแทน',
    {...power, preamble: 'เพื่อให้การปฏิบัติราชการเป็นไปด้วยความรวดเร็ว'},
    await line({office: 'governor', toUnitId: province, position: acting.position, untilOn: '30/9/2570', ...limits}),
  )

  // Submit an order for a salary of 26,000 baht. While it awaits approval, the department orders 27,000, so the printed
  // request must warn the signer.
  const overtaken = {officialId: official.id, toSalary: '26,000'}
  const {request} = await propose(
    {kind: 'salary', subject: 'ให้ข้าราชการได้รับเงินเดือน', cites: civilServiceAct('57')},
    overtaken,
  )
  await inForce({effectiveOn: '10/1/2570'}, {toSalary: '27,000'})
  const name = 'request-personnel-order-with-warning-open'
  return {...office, extras: [{name, pattern: '/decisions/:id/print', address: `${request}/print`, reader: 'hr-head'}]}
}
