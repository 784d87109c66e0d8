import type {ExecutionContext} from 'ava'
import type {Insertable} from 'kysely'
import {type Deps, systemActor, transact} from '#core'
import type {Rule} from '#core/rules'
import {fixedDateClock, newId} from '#lib'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {buildNewOfficialRow} from '#modules/personnel/official/official-row.ts'
import type {OfficialTable} from '#modules/personnel/tables.ts'
import {officialSearchIndex} from '#services/accounts'
import {testDeps} from '../../support/app.ts'

/** Inserts an agency under `parentId`, or a province if there is no parent, and returns its ID. */
export async function insertProvinceOrAgency(
  deps: Deps,
  name: string,
  parentId: string | null = null,
): Promise<string> {
  const id = newId()
  await deps.db
    .insertInto('unit')
    .values({
      id,
      name,
      abbreviation: null,
      parentId,
      reportsToId: parentId,
      provinceId: parentId ?? id,
      ministry: 'กระทรวงมหาดไทย',
      kind: parentId ? 'agency' : 'province',
      openedOn: null,
      closedOn: null,
      version: 1,
    })
    .execute()
  return id
}

let lastNumber = 100_000_000_000

/** Returns a unique national ID number with a valid check digit. */
function nextNationalId(): string {
  lastNumber += 1
  const digits = String(lastNumber)
  const sum = [...digits].reduce((total, digit, place) => total + Number(digit) * (13 - place), 0)
  return digits + ((11 - (sum % 11)) % 10)
}

/** Inserts a civil servant born on 1 May 1980 who meets every rule, and returns the ID. `own` overrides columns. */
export async function insertCompliantOfficial(
  deps: Deps,
  unitId: string,
  own: Partial<Insertable<OfficialTable>> = {},
) {
  const id = newId()
  const row = buildNewOfficialRow(
    deps.keys,
    id,
    {
      nationalId: nextNationalId(),
      title: 'นาย',
      firstName: 'สมชาย',
      surname: 'ทดสอบ',
      birthDate: '1980-05-01',
      enteredOn: '2010-01-01',
      personnelType: 'ข้าราชการ',
      positionNumber: null,
      positionTitle: null,
      positionType: null,
      positionLevel: null,
      positionSince: null,
      unitId,
      salary: null,
      education: null,
      phone: null,
      email: null,
      status: 'ปฏิบัติราชการ',
    },
    deps.clock.now(),
  )
  await deps.db
    .insertInto('official')
    .values({...row, ...own})
    .execute()
  await deps.db.transaction().execute(async (db) => {
    await officialSearchIndex.note(db, own.shelf ?? row.shelf, own.searchText ?? row.searchText)
    await officialSearchIndex.write({db})
  })
  return id
}

/** Updates an official and records an audit trail event, as the personnel register does. */
export async function changeOfficial(deps: Deps, id: string, set: Partial<Insertable<OfficialTable>>) {
  const caller = {actor: systemActor, ability: await deps.abilityOf(systemActor), address: null, requestId: null}
  await transact(deps, caller, async (tx) => {
    await tx.db.updateTable('official').set(set).where('id', '=', id).execute()
    tx.record({type: 'personnel.official.corrected', subject: 'Official', subjectId: id, after: set})
  })
}

/** Returns a copy of `deps` whose clock is set to another date. */
export const depsWithToday = (deps: Deps, day: string): Deps => ({...deps, clock: fixedDateClock(day)})

/** Returns a copy of `deps` whose rule library lacks the rule with this ID. */
export function depsWithoutRule(deps: Deps, id: string): Deps {
  const modules = [...deps.modules]
  const {rules} = loadBuiltInRuleCatalogue({modules})
  ;(rules as Map<string, Rule>).delete(id)
  return {...deps, modules}
}

export async function setUpProvinceWithAgency(t: ExecutionContext, today?: string) {
  const deps = await testDeps(t, today ? {today} : {})
  const root = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const unit = await insertProvinceOrAgency(deps, 'สำนักงานคลังจังหวัดมุกดาหาร', root)
  return {deps, root, unit}
}
