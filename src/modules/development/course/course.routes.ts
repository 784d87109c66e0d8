import {can, canSome, type Deps, type Translate} from '#core'
import {timelineFor} from '#services/history'
import {formatBaht, fullName, type Lang} from '#thai'
import {type Ctx, confirmButton, fact, loadById, pageHead, type Routes, show, translatorFor} from '#web'
import {periodOf, yearCrumbs} from '../requested-year.ts'
import {isClosed} from '../year/year.ts'
import {takesPlace} from './course.actions.ts'
import {participantsFor, participantsOf} from './course.store.ts'
import {type Course, courseBadge, coursePath, courseSubject, courses, participantSubject} from './course.ts'
import {courseFormRoutes} from './course-form.routes.ts'

const tones = {named: 'info', passed: 'good', failed: 'attention', absent: 'neutral'}

export function courseRoutes(router: Routes, deps: Deps): void {
  courseFormRoutes(router, deps)
  router.get(coursePath(':id'), (ctx) => showCourse(ctx, deps))
}

function factsOf(course: Course, lang: Lang, t: Translate) {
  const {need, letter, venue, audience, funds, reason, cost} = course
  const payload = {
    need,
    provider: course.organiser ?? t(`course.provider.${course.provider}`),
    letter,
    trainingKind: t(`trail.value.trainingKind.${course.trainingKind}`),
    period: periodOf(course, lang),
    hours: String(course.hours),
    venue,
    audience,
    budgetInBaht: formatBaht(course.budget),
    funds,
    costInBaht: cost === null ? null : formatBaht(cost),
    reason,
  }
  return Object.entries(payload).flatMap(([name, value]) =>
    value === null ? [] : [fact(t(`course.field.${name}`), value)],
  )
}

async function showCourse(ctx: Ctx, deps: Deps): Promise<void> {
  const course = await loadById(deps, courses, 'read')(ctx)
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const {caller, lang} = ctx.state
  const {ability} = caller
  const canEdit = can(ability, 'edit', courseSubject, course)
  const [all, people, closed, history] = await Promise.all([
    participantsOf(deps.db, course.id),
    participantsFor(deps.db, ability, 'read', course.id),
    isClosed(deps.db, course.unitId, course.fiscalYear),
    timelineFor(deps, caller, courseSubject, course.id, lang),
  ])
  const path = coursePath(course.id)
  const stands = course.state !== 'cancelled'
  const isOpen = stands && !closed
  const free = Math.max(0, course.places - all.filter(takesPlace).length)
  const went = all.filter(({result}) => result === 'passed' || result === 'failed').length
  const hasAllResults = course.state === 'held' && all.every(({result}) => result !== 'named')
  const link = (name: string, icon: string, may: boolean, text = name) =>
    may ? [{label: t(`course.form.${text}.title`), href: `${path}/${name}`, icon}] : []
  const [next = null, ...more] = [
    ...link(
      'results',
      'check',
      canEdit && stands && course.endsOn <= today && all.length > 0,
      hasAllResults ? 'mendResults' : 'results',
    ),
    ...link('participants', 'plus', isOpen && free > 0 && canSome(ability, 'name', participantSubject)),
    ...link('edit', 'pencil', canEdit && isOpen),
    ...link('cancellation', 'close', canEdit && isOpen && course.state === 'planned'),
  ]
  const rows = people.map((person) => {
    const name = fullName(person)
    const action = `${path}/participants/${person.id}/removal`
    const removable = isOpen && person.result === 'named' && can(ability, 'name', participantSubject, person)
    return {
      id: person.id,
      name,
      unit: person.unitName,
      post: person.post,
      certificate: person.certificate,
      badge: {label: t(`course.result.${person.result}`), tone: tones[person.result]},
      removal: removable
        ? confirmButton({action, label: t('course.withdraw'), what: t('course.withdrawWhat', {name})}, t)
        : null,
    }
  })
  show(ctx, deps, 'development/course/show', {
    ...pageHead(course.title, ...yearCrumbs(course.fiscalYear, t)),
    status: courseBadge(course, today, t),
    lead: t(`course.count.${course.state === 'held' ? 'held' : 'planned'}`, {
      places: course.places,
      named: all.length,
      free,
      went,
    }),
    next,
    more: [...more, ...link('reopening', 'close', canEdit && !closed && course.state !== 'planned')],
    rows,
    removes: rows.some(({removal}) => removal),
    hidden: all.length - people.length,
    facts: factsOf(course, lang, t),
    history: history.events,
  })
}
