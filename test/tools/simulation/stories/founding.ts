// The first day: from an empty database to an office with units, people and roles.
import {findOpenAccountId, getInitialSetupCode} from '#services/accounts'
import {salaryRoundsTestPath} from '../../../support/modules/salary/salary.ts'
import {yasothonSetupInput} from '../../../support/services/new-office.ts'
import type {StoryRandom} from '../dice.ts'
import {districts, type SimulatedStaffPosition, simulatedStaffPositions, type Unit, units} from '../model/records.ts'
import {buildCsvUpload, type SimulatedOffice, simulationStartDay} from '../office.ts'
import {addAccount, addPersonnelFile, confirmRoles, createSimulatedPerson, grantRole} from './staff.ts'

const unitTable = [
  'name,abbreviation,parent,reports_to,ministry,kind',
  `${units.province},จ.มห,,,กระทรวงมหาดไทย,province`,
  `${units.office},สนจ.มห,${units.province},,กระทรวงมหาดไทย,provincial-office`,
  `${units.audit},ตภจ.มห,${units.office},${units.province},กระทรวงมหาดไทย,audit-unit`,
  `${units.treasury},คลจ.มห,${units.province},,กระทรวงการคลัง,agency`,
  `${units.energy},พนจ.มห,${units.province},,กระทรวงพลังงาน,agency`,
  ...districts.map(
    (district, at) => `${units[district]},ปค.อ.${at + 1},${units.province},,กระทรวงมหาดไทย,district-office`,
  ),
]

async function setUp(office: SimulatedOffice) {
  const {deps, nobody} = office.program
  const password = 'three years by the Mekong'
  const code = (await getInitialSetupCode(deps)) ?? ''
  await nobody.post('/setup', {code, accountName: 'admin', name: 'ผู้ดูแลระบบ', password, passwordAgain: password})
  office.accountIds.admin = (await findOpenAccountId(deps.db, 'admin')) ?? ''
  await office.post('admin', '/personnel/units/import', {}, buildCsvUpload(unitTable))
  const letterhead = {province: 'มุกดาหาร', address: 'ศาลากลางจังหวัด', letterPrefix: 'มห 0017/', places: ''}
  await office.fill('admin', '/start', {...yasothonSetupInput, ...letterhead, recordsBegin: office.typedToday})
  const rows = await deps.db.selectFrom('unit').select(['id', 'name']).execute()
  for (const [unit, name] of Object.entries(units))
    office.unitIds[unit as Unit] = rows.find((row) => row.name === name)?.id ?? ''
}

export async function setUpSimulatedOffice(office: SimulatedOffice, dice: StoryRandom): Promise<void> {
  const {model} = office
  await setUp(office)
  for (const post of Object.keys(simulatedStaffPositions) as SimulatedStaffPosition[]) {
    const person = createSimulatedPerson(office, dice, post)
    person.stays.push({from: person.enteredOn})
    model.holders.set(post, person)
    await addAccount(office, person)
    await grantRole(office, person, simulationStartDay)
    // Once the head of HR has signed in, new privileged roles need confirmation by a second person.
    if (post === 'chiefAuditor') await office.client('hr')
  }
  const observer = {...model.holder('auditor'), name: 'สังเกต ห่างไกล'}
  await addAccount(office, observer)
  for (const post of ['auditor', 'officer'] as const) await grantRole(office, {...observer, post}, simulationStartDay)
  office.accountIds.observer = observer.accountId
  for (const [at, district] of districts.entries()) {
    const head = {...model.holder('treasuryHead'), name: `${['อนันต์', 'อาทิตย์', 'อุดม'][at]} ปกครองดี`}
    await addAccount(office, head)
    await grantRole(office, head, simulationStartDay, district)
    model.districtHeads[district] = head
  }
  await confirmRoles(office, 'hr')
  for (const person of model.people) {
    // The Chief of the Provincial Office turns sixty in the first year.
    await addPersonnelFile(office, person, person.post === 'chief' ? {birthDate: '5/3/2510'} : {})
    await office.post('admin', `/accounts/${person.accountId}/person`, {officialId: person.officialId})
  }
  await office.fill('hr', `${salaryRoundsTestPath}/tables/new`, {
    validFrom: '1/10/2560',
    source: 'ตารางของสำนักงาน ก.พ.',
  })
  await office.program.night()
  const file = `/personnel/officials/${model.holder('accountant').officialId}`
  for (const post of ['hr', 'governor', 'chief', 'treasuryHead'] as const) model.pagesOfPost.push({post, href: file})
}
