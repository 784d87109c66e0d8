// Shared story steps that create personnel files, accounts and roles, and record orders from paper.
import assert from 'node:assert/strict'
import {findOpenAccountId} from '#services/accounts'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {recordedOrderInput} from '../../../support/modules/personnel/hr-desk.ts'
import {newOfficialInput} from '../../../support/modules/personnel/official-form.ts'
import type {StoryRandom} from '../dice.ts'
import {type Day, dayInFiscalYear, fiscalYearOf, formatDateForInput} from '../model/days.ts'
import {salaryOn} from '../model/law.ts'
import {
  type Employee,
  extraRolesByPost,
  type Person,
  type SimulatedStaffPosition,
  simulatedStaffPositions,
} from '../model/records.ts'
import type {Fields, SimulatedOffice} from '../office.ts'

const firstNames = 'กมล ขจร คมสัน จรูญ ชาตรี ณรงค์ ดำเกิง ทวีป ธงชัย นพดล บรรจง ปรีชา พิชิต'.split(' ')
const surnames = 'แก้วใส ทองแท้ บุญมาก ศรีสุข วงศ์งาม พรหมมา จันทร์เพ็ญ อินทร์แปลง สายชล ภูผา นาคทอง'.split(' ')

/**
 * Starting salaries by position level. A salary increase is a percentage of a base amount, and a higher base applies
 * from a threshold salary. Each starting salary is just below that threshold, so that people cross it during the
 * simulation.
 */
const salaries: Record<string, number> = {ปฏิบัติการ: 19_500, ชำนาญการ: 27_800, ชำนาญการพิเศษ: 38_500}
const nearCeiling = 66_500

export function createSimulatedPerson(
  {model}: SimulatedOffice,
  dice: StoryRandom,
  post: SimulatedStaffPosition,
): Person {
  const at = model.people.length
  const baht =
    (post === 'senior' ? nearCeiling : (salaries[simulatedStaffPositions[post].level] ?? 57_000)) +
    10 * dice.between(0, 200)
  const enteredOn = `${simulatedStaffPositions[post].role ? 2005 : dice.between(2015, 2020)}-06-01`
  const name = `${firstNames[at % firstNames.length]} ${surnames[at % surnames.length]}`
  const person = {
    post,
    name,
    officialId: '',
    accountId: '',
    enteredOn,
    stays: [],
    pay: [{from: enteredOn, baht}],
    leaves: [],
    vacationBrought: new Map(),
  }
  model.people.push(person)
  return person
}

/** Returns the HR post that maintains a person's file. No one may maintain their own file. */
export const getPersonnelFileEditorPost = ({post}: Person): SimulatedStaffPosition => (post === 'hr' ? 'officer' : 'hr')

export async function addPersonnelFile(
  office: SimulatedOffice,
  person: Person,
  fields: Fields = {},
  typist = getPersonnelFileEditorPost(person),
): Promise<void> {
  const {unit, title, type, level} = simulatedStaffPositions[person.post]
  const [firstName = '', surname = ''] = person.name.split(' ')
  const form = newOfficialInput(Number(office.nextNumber()), office.unitIds[unit], {
    ...{firstName, surname, birthDate: '5/3/2523', enteredOn: formatDateForInput(person.enteredOn)},
    ...{positionTitle: title, positionType: type, positionLevel: level, salary: String(salaryOn(person, office.today))},
  })
  person.officialId = idFromPath(await office.post(typist, '/personnel/officials', {...form, ...fields}))
}

/** Creates the person's account, and returns its name. */
export async function addAccount(office: SimulatedOffice, person: Person): Promise<string> {
  const accountName = `user${office.nextNumber()}`
  const admin = await office.client('admin')
  const {status, text} = await admin.postJson('/accounts', {
    accountName,
    name: `นาย${person.name}`,
    officialId: person.officialId,
  })
  assert.equal(status, 201, text)
  person.accountId = (await findOpenAccountId(office.db, accountName)) ?? ''
  return accountName
}

export async function grantRole(
  office: SimulatedOffice,
  {post, accountId}: Person,
  from: Day,
  unit = simulatedStaffPositions[post].unit,
): Promise<void> {
  const {role} = simulatedStaffPositions[post]
  if (!role) return
  const unitId = office.unitIds[role === 'unit-head' ? unit : 'province']
  for (const each of [role, ...(extraRolesByPost[post] ?? [])])
    await office.post('admin', `/accounts/${accountId}/grants`, {
      role: each,
      unitId,
      fromDay: formatDateForInput(from),
      reason: 'ตามคำสั่ง',
    })
}

export async function confirmRoles(office: SimulatedOffice, second: SimulatedStaffPosition): Promise<void> {
  const grants = office.db.selectFrom('roleGrant').select(['id', 'version']).where('awaitsSecond', '=', 1)
  for (const {id, version} of await grants.where('confirmedAt', 'is', null).where('revokedAt', 'is', null).execute())
    await office.post(second, `/accounts/grants/${id}/confirmation`, {version: String(version)})
}

/**
 * Records an order from the person's department and puts it into force.
 * @returns The order's path.
 */
export async function recordOrder(
  office: SimulatedOffice,
  person: Person | Employee,
  kind: string,
  from: Day,
  line: Fields = {},
) {
  const orderedOn = from < office.today ? from : office.today
  const order = await office.post('officer', '/personnel/orders/recorded', {
    ...recordedOrderInput,
    ...{
      kind,
      subject: 'คำสั่งของต้นสังกัด',
      effectiveOn: formatDateForInput(from),
      orderedOn: formatDateForInput(orderedOn),
    },
    ...{number: office.nextNumber(), numberYear: formatDateForInput(orderedOn).slice(-4)},
  })
  await office.post('officer', `${order}/lines`, {officialId: person.officialId, unusualConfirmed: 'yes', ...line})
  await office.post('officer', `${order}/enforcement`, {version: '1'})
  await office.program.jobs()
  if ('post' in person) office.model.orders.push({person, kind, orderedOn, effectiveOn: from, href: order})
  return order
}

/** Records the vacation days that a person had left on the last 30 September. */
export async function recordCarriedVacation(office: SimulatedOffice, person: Person, days: number): Promise<void> {
  const year = fiscalYearOf(office.today)
  const totals = `/personnel/leave/totals/${dayInFiscalYear(year - 1, '04-01')}/officials/${person.officialId}`
  await office.fill(getPersonnelFileEditorPost(person), totals, {vacationLeft: String(days)})
  person.vacationBrought.set(year, days)
}
