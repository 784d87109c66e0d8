// What happens to the example province's people and offices after a year has closed.

import {readFileSync} from 'node:fs'
import type {Deps} from '#core'
import {readExampleWorkbook} from '#example/workbook.ts'
import {atWorkStatus, exampleUnitsCsvUrl, findUnitByName, importOfficials, importUnits} from '#modules/personnel'
import {runJobs} from '#services/jobs'
import {formatDay} from '#thai'
import {type Client, submitSetUpForm} from '../../support/client.ts'
import {consoleCaller} from '../../support/console.ts'
import {newOfficialInput, readCorrectionFormValues} from '../../support/modules/personnel/official-form.ts'

/** The ending that turns a person’s or an office’s name into the new name. */
export const renamingMark = 'ชื่อใหม่'

/** The accounts that read the reports. Their owners change their names, but keep their posts. */
const readers = ['hr-head', 'hr-officer', 'chief-auditor', 'secretary', 'head-of-office'] as const

/** The tables of records about an official. In each, somebody leaves, somebody moves and somebody is renamed. */
const tablesAboutPeople = [
  'officialLeave',
  'officialLeaveTotal',
  'appraisal',
  'salaryLine',
  'courseParticipant',
  'individualPlan',
  'decorationProposal',
  'personnelOrderLine',
  'certificate',
  'committeeMember',
  'engagementMember',
  'account',
] as const

async function choosePeople({db}: Deps) {
  const accounts = await db.selectFrom('account').select(['accountName', 'officialId']).execute()
  const idOf = (name: string) => accounts.find(({accountName}) => accountName === name)?.officialId ?? ''
  const staying = readers.map(idOf)
  const serving = await db
    .selectFrom('official')
    .selectAll()
    .where('status', '=', atWorkStatus)
    .orderBy('sortKey')
    .execute()
  const head = serving.find(({id}) => id === idOf('unit-head'))!
  const leavers = new Set([head])
  const movers = new Set<typeof head>()
  for (const table of tablesAboutPeople) {
    const named = new Set((await db.selectFrom(table).select('officialId').execute()).map((row) => row.officialId))
    for (const group of [leavers, movers]) {
      const free = serving.find(
        (row) => named.has(row.id) && !staying.includes(row.id) && !leavers.has(row) && !movers.has(row),
      )
      if (free) group.add(free)
    }
  }
  // The health office, whose clerk reads the agency's reports, loses somebody as well as gaining the other movers.
  const health = await findUnitByName(db, 'สสจ.มห')
  movers.add(serving.find((row) => row.unitId === health?.id && !leavers.has(row))!)
  const renamed = new Set([
    ...leavers,
    ...movers,
    ...serving.filter(({id}) => accounts.some((each) => each.officialId === id)),
  ])
  return {head, leavers, movers, renamed}
}

/** Lets people leave, move and change their names, replaces an agency's head, and renames and merges offices. */
export async function changePeopleAndOffices(deps: Deps, hr: Client, officer: Client): Promise<void> {
  const {db} = deps
  const since = formatDay(deps.clock.today(), 'th', 'numeric')
  const {head, leavers, movers, renamed} = await choosePeople(deps)
  const unitId = async (name: string) => (await findUnitByName(db, name))?.id ?? ''
  const correct = async (id: string, typed: object) =>
    submitSetUpForm(hr, `/personnel/officials/${id}/correction`, {
      ...(await readCorrectionFormValues(hr, id)),
      ...{reason: 'ตามคำสั่ง', orderNumber: '1/2570', ...typed},
    })
  const self = (await db.selectFrom('account').select('officialId').where('accountName', '=', 'hr-head').execute())[0]
  for (const {id, title, firstName, surname} of renamed)
    await submitSetUpForm(id === self?.officialId ? officer : hr, `/personnel/officials/${id}/entries/name`, {
      ...{formerTitle: title, formerFirstName: firstName, formerSurname: surname, nameCause: 'choice'},
      ...{newTitle: title, newFirstName: firstName, newSurname: surname + renamingMark, validFrom: since},
    })
  const [health, provincialOffice] = [await unitId('สสจ.มห'), await unitId('สนจ.มห')]
  for (const [at, mover] of [...movers].entries())
    await correct(mover.id, {
      ...{unitId: mover.unitId === health ? provincialOffice : health, positionNumber: String(99_000 + at)},
      ...{positionTitle: 'ตำแหน่งใหม่', postingManner: 'change', postingSince: since},
    })
  for (const {id} of leavers) await correct(id, {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: since})
  await submitSetUpForm(hr, '/personnel/officials', {
    ...newOfficialInput(9001, head.unitId, {firstName: 'ผู้มาใหม่', enteredOn: since, positionSince: since}),
    ...{positionNumber: head.positionNumber, positionTitle: head.positionTitle},
    ...{positionType: head.positionType, positionLevel: head.positionLevel, salary: '50,000'},
  })

  const units = await db.selectFrom('unit').selectAll().where('kind', '<>', 'province').orderBy('name').execute()
  const merged = await unitId('คลจ.มห')
  const intoId = await unitId('สำนักงานจัดหางานจังหวัดมุกดาหาร')
  for (const {id, name, abbreviation, ministry, version} of units.filter(({id}) => id !== merged)) {
    const naming = {name: name + renamingMark, abbreviation, ministry, manner: 'change', since, version}
    await submitSetUpForm(hr, `/personnel/units/${id}/naming`, naming)
  }
  const version = units.find(({id}) => id === merged)?.version
  await submitSetUpForm(hr, `/personnel/units/${merged}/merger`, {intoId, since, version})
  await runJobs(deps)
}

/** Imports the files of units and of officials from which the province was first set up. */
export async function importOlderFiles(deps: Deps) {
  const caller = await consoleCaller(deps)
  await importUnits(deps, caller, {bytes: readFileSync(exampleUnitsCsvUrl), answers: {}}, (key) => key)
  return importOfficials(deps, caller, await readExampleWorkbook(), {fileName: 'officials-mukdahan.xlsx'})
}
