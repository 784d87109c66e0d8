import {z} from 'zod'
import {canSome, type Deps} from '#core'
import {invalidField, notFound} from '#lib'
import {type Sheet, takeSheet} from '#services/exports'
import {readSetting} from '#services/settings'
import {addDays, bangkokDay, bangkokMinute, formatDay} from '#thai'
import {
  type Ctx,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {problemAt, readForm, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {openLog} from './traffic.actions.ts'
import {countLines, linesBetween} from './traffic.store.ts'
import {dayNow, logSubject, startOf, trafficPath} from './traffic.ts'

const mostRows = 200_000

const takingInput = withCrossChecks(
  z.object({fromDay: thaiDate(), toDay: thaiDate(), reason: requiredText(1000)}),
  (it) => (it.fromDay && it.toDay && it.toDay < it.fromDay ? [problemAt('toDay', 'traffic.problem.order')] : []),
)

const fields: FieldDefinition[] = [
  {name: 'fromDay', kind: 'date', label: 'traffic.field.fromDay'},
  {name: 'toDay', kind: 'date', label: 'traffic.field.toDay'},
  {name: 'reason', kind: 'textarea', label: 'traffic.reason', help: 'traffic.reasonHelp', max: 1000, rows: 3},
]

function mustTake({state: {caller}}: Ctx): void {
  if (!canSome(caller.ability, 'take', logSubject)) throw notFound()
}

export function trafficRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: trafficPath,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => sendLines(ctx, deps),
  })
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  mustTake(ctx)
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const lead = t('traffic.lead', {days: await readSetting(deps.db, 'traffic.keptDays', today)})
  const place = {title: t('traffic.one'), above: [], lead, verb: t('traffic.submit'), action: trafficPath, back: '/'}
  const typed = formatDay(dayNow(deps.clock), 'th', 'numeric')
  show(ctx, deps, 'form', formPage(place, fields, formState, t, {fromDay: typed, toDay: typed}), formState.status)
}

async function sendLines(ctx: Ctx, deps: Deps): Promise<null> {
  mustTake(ctx)
  const {fromDay, toDay, reason} = readForm(takingInput, ctx.state.body)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const log = await openLog(deps, caller)
  const from = startOf(fromDay)
  const before = startOf(addDays(toDay, 1))
  const count = await countLines(deps.db, from, before)
  if (count === 0) throw invalidField('fromDay', 'traffic.problem.none')
  async function* rows() {
    for await (const some of linesBetween(deps.db, from, before))
      for (const {at, actor, accountId, address, method, page, status} of some) {
        const time = bangkokMinute(at).slice(11) + at.slice(16, 19)
        yield [formatDay(bangkokDay(at), lang, 'numeric'), time, actor, accountId, address, method, page, status]
      }
  }
  const columns = ['day', 'time', 'actor', 'account', 'address', 'method', 'page', 'status']
  const sheet: Sheet = {
    name: t('traffic.one'),
    sheet: t('traffic.sheet'),
    headings: columns.map((name) => t(`traffic.column.${name}`)),
    widths: [12, 10, 30, 30, 18, 8, 45, 8],
    rows: rows(),
    count,
    eventOf: (lines) => ({
      type: 'privacy.traffic.exported',
      subject: logSubject,
      subjectId: log.id,
      unitId: log.unitId,
      after: {fromDay, toDay, lines},
      reason,
    }),
  }
  const taken = await takeSheet(deps, caller, sheet, {form: 'xlsx', most: mostRows})
  if (!taken) throw invalidField('toDay', 'traffic.problem.tooMany', {most: mostRows})
  sendWorkbook(ctx, sheet.name, taken.bytes)
  return null
}
