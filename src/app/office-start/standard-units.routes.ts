// The page whose button creates the standard units of the office's province.
import {canSome, type Deps, type Reader} from '#core'
import {conflict, forbidden} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {isSubunitWithinOffice, seedUnits} from '#modules/personnel'
import {provinceName} from '#services/registers'
import {officeSetupPath, readSetting} from '#services/settings'
import type {Day} from '#thai'
import {field, formGroup, type Routes} from '#web'
import {standardUnitsPath} from './setup-steps.ts'
import {buildStandardUnits, parseDistrictNames, validateDistrictNames} from './standard-units.ts'

/** Loads the province's name and letter prefix. Returns null until the office has named its province. */
async function findProvince(db: Reader, today: Day) {
  const id = await findRootUnitId(db)
  if (id === null) return null
  return {name: await provinceName(db, id), letterPrefix: await readSetting(db, 'centre.letterPrefix', today)}
}

const typedDistricts = (text: string | null | undefined) => parseDistrictNames(text?.split('\n') ?? [])

export function standardUnitsRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  formGroup(router, deps, {messages: 'start'})('units', {
    path: standardUnitsPath,
    async load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'import', 'Unit')) throw forbidden()
      return {province: await findProvince(db, clock.today())}
    },
    elsewhere: ({province}) => (province ? null : {location: officeSetupPath, flash: {key: 'start.provinceFirst'}}),
    fields: {districts: field.textarea(2000, {help: true, rows: 4, optional: true})},
    values: async () => ({
      districts: parseDistrictNames(await readSetting(db, 'centre.places', clock.today())).join('\n'),
    }),
    lead: ({province}) => ({province: province?.name ?? ''}),
    view: 'standard-units',
    async model({province}, {page}) {
      const units = province ? await buildStandardUnits({...province, districts: []}) : []
      const offices = units.filter((unit) => unit.parent !== null && !isSubunitWithinOffice(unit))
      const groupsOf = (office: string) => units.filter(({parent}) => parent === office).map(({name}) => name)
      return {...(await page()), offices: offices.map(({name}) => ({name, groups: groupsOf(name).join(' · ')}))}
    },
    check: ({districts}) => validateDistrictNames('districts', districts),
    async run(tx, _, {districts}) {
      const province = await findProvince(tx.db, tx.today)
      if (!province) throw conflict('start.provinceFirst')
      return seedUnits(tx, await buildStandardUnits({...province, districts: typedDistricts(districts)}))
    },
    redirect: () => '/',
    flash: ({added}) => ({key: 'start.form.units.said', values: {count: added}}),
  })
}
