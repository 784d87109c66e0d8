import type {Problem} from '#lib'
import {moduleNeeds, optionalModules, settingField} from '#services/settings'
import type {Day, Lang} from '#thai'
import {field, type Input} from '#web'
import {problemAt} from '#web/fields'

export const lastNumberField = (code: string): string => `last-${code}`

export function lastNumberRows(registers: readonly {code: string; nameTh: string; nameEn: string}[], lang: Lang) {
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
    nameOf: (_, code) => lastNumberField(code),
  })
}

export const startFields = {
  province: field.omissible(field.text(80, {help: true})),
  office: field.text(120, {help: true, optional: true}),
  address: field.text(200, {...settingField('office.address'), optional: true}),
  phone: field.text(60, {...settingField('office.phone'), kind: 'tel', optional: true}),
  letterPrefix: field.text(40, {help: true, width: 'medium'}),
  places: field.textarea(20_000, {...settingField('centre.places'), rows: 6, optional: true}),
  lastNumbers: lastNumberRows([], 'th'),
  recordsBegin: field.date({...settingField('records.office'), optional: true}),
  modules: field.checkboxes(optionalModules, 'setting.module', {help: true, optional: true, width: 'medium'}),
}
export type StartInput = Input<typeof startFields>

export function startProblems({recordsBegin, modules = []}: Partial<StartInput>, today: Day): Problem[] {
  const lacking = modules.flatMap((name) => {
    const needed = moduleNeeds[name]
    return needed && !modules.includes(needed) ? [problemAt('modules', `start.needs.${needed}`)] : []
  })
  return [...(recordsBegin && recordsBegin > today ? [problemAt('recordsBegin', 'start.notYet')] : []), ...lacking]
}
