import {canSome, type Deps} from '#core'
import {invalidField, notFound} from '#lib'
import {exportSheetFile, type SpreadsheetExport} from '#services/lists'
import {readSetting} from '#services/settings'
import {addDays, bangkokDateTime, bangkokDay, bangkokInstant, formatDay} from '#thai'
import {type Ctx, field, formGroup, type Input, type Routes, sendWorkbook, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {ensureTrafficLog} from './traffic.actions.ts'
import {countTrafficEntries, streamTrafficEntries} from './traffic.store.ts'
import {trafficLogSubject, trafficPath, wallClockDate} from './traffic.ts'

const maxRows = 200_000

const fields = {
  fromDay: field.date(),
  toDay: field.date(),
  reason: field.textarea(1000, {label: 'traffic.reason', help: 'traffic.reasonHelp', rows: 3}),
}

export function trafficRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'traffic', keyOf: () => 'traffic'})('take', {
    path: trafficPath,
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'take', trafficLogSubject)) throw notFound()
    },
    fields,
    values: () => ({fromDay: wallClockDate(deps.clock), toDay: wallClockDate(deps.clock)}),
    lead: async () => ({days: await readSetting(deps.db, 'traffic.keptDays', deps.clock.today())}),
    page: (_, t) => ({title: t('traffic.title')}),
    check: ({fromDay, toDay}) =>
      fromDay && toDay && toDay < fromDay ? [buildFieldError('toDay', 'traffic.problem.order')] : [],
    handle: (_, input, {ctx}) => exportTrafficWorkbook(ctx, deps, input),
    respond: ({name, bytes}, _, ctx) => sendWorkbook(ctx, name, bytes),
  })
}

async function exportTrafficWorkbook(ctx: Ctx, deps: Deps, {fromDay, toDay, reason}: Input<typeof fields>) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const log = await ensureTrafficLog(deps, caller)
  const from = bangkokInstant(fromDay)
  const before = bangkokInstant(addDays(toDay, 1))
  const count = await countTrafficEntries(deps.db, from, before)
  if (count === 0) throw invalidField('fromDay', 'traffic.problem.none')
  async function* rows() {
    for await (const some of streamTrafficEntries(deps.db, from, before))
      for (const {at, actor, accountId, address, method, page, status} of some) {
        const time = bangkokDateTime(at).slice(11) + at.slice(16, 19)
        yield [formatDay(bangkokDay(at), lang, 'numeric'), time, actor, accountId, address, method, page, status]
      }
  }
  const columns = ['day', 'time', 'actor', 'account', 'address', 'method', 'page', 'status']
  const sheet: SpreadsheetExport = {
    name: t('traffic.one'),
    sheet: t('traffic.sheet'),
    headings: columns.map((name) => t(`traffic.column.${name}`)),
    widths: [12, 10, 30, 30, 18, 8, 45, 8],
    rows: rows(),
    count,
    eventOf: (entries) => ({
      type: 'privacy.traffic.exported',
      subject: trafficLogSubject,
      subjectId: log.id,
      unitId: log.unitId,
      after: {fromDay, toDay, lines: entries},
      reason,
    }),
  }
  const taken = await exportSheetFile(deps, caller, sheet, {form: 'xlsx', most: maxRows})
  if (!taken) throw invalidField('toDay', 'traffic.problem.tooMany', {most: maxRows})
  return {name: sheet.name, bytes: taken.bytes}
}
