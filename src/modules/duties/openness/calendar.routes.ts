// The year's own calendar of the assessment, in place of the one that came with its list.
import {type Deps, type Tx, translator} from '#core'
import {fiscalYearOf, formatDay} from '#thai'
import {field, formGroup, type Routes} from '#web'
import {problemAt} from '#web/fields'
import {duties, items, itemsOf} from '../duty.store.ts'
import {whileOpen} from '../item/item.actions.ts'
import {type OpenedYear, openedYear} from '../year/opened.ts'
import {calendarPath, publishingEnd, type Window, windowNames, windowsOf} from './disclosure.ts'

/** Items that were due at the end of publishing move with it. */
async function setCalendar(tx: Tx, id: string, version: number, windows: Window[]): Promise<void> {
  const duty = whileOpen(await duties.lockForUpdate(tx, id, 'edit', version))
  const more = JSON.stringify({...JSON.parse(duty.more), calendar: {year: duty.fiscalYear, windows}})
  const calendar = windows.map(
    ({name, from, until}) =>
      `${translator('th')(`openness.window.${name}`)} ${formatDay(from, 'th', 'short')} – ${formatDay(until, 'th', 'short')}`,
  )
  await duties.change(tx, duty, {more}, 'relisted', {after: {calendar}})
  const before = publishingEnd(windowsOf(duty))
  const dueOn = publishingEnd(windows)
  if (!dueOn || dueOn === before) return
  for (const item of await itemsOf(tx.db, id)) if (item.dueOn === before) await items.change(tx, item, {dueOn})
}

const windows = field.rows({
  keys: windowNames,
  nameOf: (end, name) => `${name}-${end}`,
  fieldsOf: (name) => ({
    from: field.date({label: 'dutyList.from', values: {name}, optional: true}),
    until: field.date({label: 'dutyList.until', values: {name}, optional: true}),
  }),
})

export function assessmentCalendarRoutes(router: Routes, deps: Deps): void {
  formGroup<OpenedYear>(router, deps, {messages: 'dutyList', above: ({above}) => above})('calendar', {
    path: calendarPath(':id'),
    load: (ctx) => openedYear(ctx, deps, 'edit', 'openness'),
    fields: {windows},
    values: ({duty}) =>
      Object.assign(
        {},
        ...windowsOf(duty).map(({name, from, until}) => ({[`${name}-from`]: from, [`${name}-until`]: until})),
      ),
    version: ({duty}) => duty.version,
    check: ({windows = []}, {duty: {fiscalYear: year}}) =>
      windows.flatMap(({key, from, until}) => {
        if (from === undefined || until === undefined || (!from && !until)) return []
        if (!from || !until) return problemAt(`${key}-${from ? 'until' : 'from'}`, 'form.required')
        if (fiscalYearOf(from) < year) return problemAt(`${key}-from`, 'dutyList.problem.window', {year})
        const isWrong = until < from || fiscalYearOf(until) > year + 1
        return isWrong ? problemAt(`${key}-until`, 'dutyList.problem.window', {year}) : []
      }),
    run(tx, {duty}, {windows}, {version}) {
      const named = windows.flatMap(({key: name, from, until}) => (from && until ? {name, from, until} : []))
      return setCalendar(tx, duty.id, version, named)
    },
    flash: 'dutyItem.said',
  })
}
