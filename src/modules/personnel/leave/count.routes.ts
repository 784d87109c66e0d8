import {can, type Deps} from '#core'
import {Refusal} from '#lib'
import {holidayCalendar} from '#services/settings'
import {
  type Ctx,
  formModel,
  isFetched,
  pageHead,
  parseFields,
  queryOf,
  type Routes,
  show,
  translatorFor,
  wantsJson,
  widgetsOf,
} from '#web'
import {previewOf} from './count.page.ts'
import {daysCounted, daysInARow, isCountable, withGaps} from './days.ts'
import {checkSpan, countFields, judgedColumns, kindFields} from './leave.fields.ts'
import {leaveCountPath} from './leave.ts'
import {peopleOf} from './person.store.ts'
import {withoutLeave} from './person.ts'

const fields = {...countFields, ...kindFields}

/** A program is refused. A person sees the problems beside the fields, and half a date in a form is none. */
function read(ctx: Ctx) {
  const query = queryOf(ctx)
  try {
    return {input: ctx.querystring === '' ? null : parseFields(fields, query, checkSpan), problems: []}
  } catch (error) {
    if (!(error instanceof Refusal) || wantsJson(ctx)) throw error
    return {input: null, problems: isFetched(ctx) ? [] : error.problems}
  }
}

/** Counts days for anybody. With `official`, and `except` for a leave that is being corrected, it adds his balance. */
export function countRoutes(router: Routes, deps: Deps): void {
  router.get(leaveCountPath, async (ctx) => {
    const {caller, lang} = ctx.state
    const t = translatorFor(ctx)
    const query = queryOf(ctx)
    const {input, problems} = read(ctx)
    const request = input && {...judgedColumns(input), askedOn: deps.clock.today()}
    const calendar = await holidayCalendar(deps.db)
    const inARow = request && daysInARow(request)
    const [found] = request && query.official ? (await peopleOf(deps.db, [query.official])).values() : []
    const isSeen = found && can(caller.ability, 'read', 'OfficialLeave', found)
    const person = isSeen && withoutLeave(found, query.except)
    const split = request && withGaps(request, person ? person.leaves : [])
    const counted = split && isCountable(split, calendar) ? daysCounted(split, calendar) : null
    const days =
      counted === null ? t('leave.problem.noHolidays') : t('leave.count.days', {counted, inARow: inARow ?? 0})
    const count = {
      tone: 'info',
      title: request && days,
      text: request ? null : t('leave.count.waits'),
      items: null,
      ...(request && person && (await previewOf(deps, caller, person, request, lang, t))),
    }
    const form = formModel({fields: widgetsOf(countFields, 'leave', t).visible, submission: null}, query, problems, t)
    const model = {...pageHead(t('leave.count.title')), daysCounted: counted, daysInARow: inARow, count, form}
    show(ctx, deps, 'personnel/leave/count', model, problems.length > 0 ? 422 : 200)
  })
}
