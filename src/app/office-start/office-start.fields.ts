import type {Problem} from '#lib'
import {optionalAccountNameField} from '#services/accounts'
import {listSettingProblems, moduleDependencies, optionalModules, settingFieldLabels} from '#services/settings'
import type {Day, Lang} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import {listProvinceOptions} from './provinces.ts'
import {validateDistrictNames} from './standard-units.ts'

export const lastNumberFieldName = (code: string): string => `last-${code}`

export function buildLastIssuedNumberFields(
  registers: readonly {code: string; nameTh: string; nameEn: string}[],
  lang: Lang,
) {
  const names = new Map(registers.map(({code, nameTh, nameEn}) => [code, lang === 'th' ? nameTh : nameEn]))
  return field.rows({
    keys: [...names.keys()],
    fieldsOf: (code) => ({
      last: field.integer(0, 999_999, {
        label: 'start.field.last',
        values: {name: names.get(code) ?? ''},
        optional: true,
      }),
    }),
    nameOf: (_, code) => lastNumberFieldName(code),
  })
}

export const officeSetupFields = {
  // The server accepts any name, as it did when the name was typed.
  province: field.asRemovableField(field.text(80, {kind: 'select', options: listProvinceOptions})),
  office: field.text(120, {help: true, optional: true}),
  address: field.text(200, {...settingFieldLabels('office.address'), optional: true}),
  phone: field.text(60, {...settingFieldLabels('office.phone'), kind: 'tel', optional: true}),
  letterPrefix: field.text(40, {help: true, width: 'medium'}),
  places: field.textarea(20_000, {...settingFieldLabels('centre.places'), rows: 6, optional: true}),
  standardUnits: field.asRemovableField(field.checkbox({help: true})),
  lastNumbers: buildLastIssuedNumberFields([], 'th'),
  recordsBegin: field.date({...settingFieldLabels('records.office'), optional: true}),
  modules: field.checkboxes(optionalModules, 'setting.module', {help: true, optional: true, width: 'medium'}),
  hrName: field.text(255, {help: true, optional: true}),
  hrAccountName: optionalAccountNameField({help: true}),
}
export type OfficeSetupInput = Input<typeof officeSetupFields>

export function validateOfficeSetup(input: Partial<OfficeSetupInput>, today: Day): Problem[] {
  const {recordsBegin, modules = [], standardUnits, places, hrName, hrAccountName} = input
  const lacking = modules.flatMap((name) => {
    const needed = moduleDependencies[name]
    return needed && !modules.includes(needed) ? [buildFieldError('modules', `start.needs.${needed}`)] : []
  })
  return [
    ...listSettingProblems(today, 'records.office', {value: recordsBegin ?? ''}).map((each) => ({
      ...each,
      field: 'recordsBegin',
    })),
    ...lacking,
    ...(standardUnits ? validateDistrictNames('places', places) : []),
    ...(hrAccountName && hrName === null ? [buildFieldError('hrName', 'form.required')] : []),
  ]
}
