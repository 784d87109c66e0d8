// Notices about changes to an accused that the personnel register shows but the docket has not recorded. Nothing from
// the docket is passed to the register.
import {type ExpectedDeparture, listExpectedDepartures, loadOfficialPositionsOnDate} from '#modules/personnel'
import {addMonths, type Day} from '#thai'
import {newStepPath} from '../docket/docket.ts'
import type {DocketPageContext, DocketSection} from '../docket/section.ts'
import {hasAccusedTransferred, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {loadDisciplineLaw} from '../law.ts'
import {isCaseAwaitingOutcome, isDifferentPosition} from './accused.ts'
import {findAccusedLeavingDate, findAntiCorruptionFinding} from './basis.ts'

/** The number of months in advance that an accused's retirement is announced. */
const retirementNoticeMonths = 6

const noticeItem = (text: string, href: string | null = null) => ({text, href})

/** Lists the time limits for an inquiry and a penalty after the accused has left the service (DS-09). */
async function listLimitsAfterLeaving({deps, opened, t}: DocketPageContext, who: AccusedTable, left: Day) {
  if (findAntiCorruptionFinding({...opened, who})) return [noticeItem(t('branch.limit.finding'))]
  const law = await loadDisciplineLaw({deps, db: deps.db})
  const isAccusedAfter =
    opened.docket.receivedOn >= left &&
    listStepsIncludingEarlierProceedings({...opened, who}, 'inquiry-ordered').length === 0
  const limit = (name: string, years: number, day: Day | null) =>
    day ? [noticeItem(t(`branch.limit.${name}`, {years, day}))] : []
  const facts = {officialLeftOn: left}
  return [
    ...(isAccusedAfter
      ? limit('inquiry', law('inquiryAfterLeavingYears', left), law.dueOn('inquireAfterLeaving', facts))
      : []),
    ...limit('penalty', law('penaltyAfterLeavingYears', left), law.dueOn('punishAfterLeaving', facts)),
    noticeItem(t('branch.limit.minor')),
  ]
}

async function leavingNotice(reading: DocketPageContext, who: AccusedTable, {on, how}: ExpectedDeparture) {
  const {opened, deps, t} = reading
  const isAhead = on !== null && on > deps.clock.today()
  const step = how === 'moved' ? 'accused-moved' : 'accused-left'
  const kinds = isAhead ? [] : how ? [step] : ['accused-left', 'accused-moved', 'accused-died']
  const links = kinds.map((kind) =>
    noticeItem(t('branch.news.record', {step: t(`docket.step.${kind}`)}), newStepPath(opened.docket.id, kind, who.id)),
  )
  // Leaving the service starts time limits for the disciplinary case. A transfer does not, so this notice lists no
  // deadlines.
  if (how === 'moved')
    return {
      title: t('branch.news.movesOut', {name: who.name}),
      text: on && t('branch.news.since', {day: on}),
      items: links,
    }
  const name = on === null ? 'leftUndated' : isAhead ? (how ?? 'other') : 'left'
  return {
    title: t(`branch.news.${name}`, {name: who.name, day: on ?? ''}),
    text: t(isAhead || how ? 'branch.news.goesOn' : 'branch.news.why'),
    items: [...(on === null ? [] : await listLimitsAfterLeaving(reading, who, on)), ...links],
  }
}

export const accusedChangesSection: DocketSection = async (reading) => {
  const {deps, opened, t} = reading
  const today = deps.clock.today()
  const watched = opened.accused.filter((who) => {
    const whose = {...opened, who}
    const isOrdered = listStepsIncludingEarlierProceedings(whose, 'suspended', 'penalty-ordered').length > 0
    return (
      who.officialId &&
      isCaseAwaitingOutcome(whose) &&
      !isOrdered &&
      findAccusedLeavingDate(whose) === null &&
      !hasAccusedTransferred(whose)
    )
  })
  if (!opened.allowed.edit || watched.length === 0) return null
  const ids = watched.map(({officialId}) => officialId ?? '')
  const [posts, leavings] = await Promise.all([
    loadOfficialPositionsOnDate(deps.db, ids, today),
    listExpectedDepartures(deps.db, ids, today),
  ])
  const notices = []
  for (const who of watched) {
    const isThisAccused = ({officialId}: {officialId: string}) => officialId === who.officialId
    const post = posts.find(isThisAccused)
    const leaving = leavings.find(isThisAccused)
    if (leaving && (leaving.how !== 'retired' || (leaving.on ?? today) <= addMonths(today, retirementNoticeMonths)))
      notices.push(await leavingNotice(reading, who, leaving))
    const stated = listStepsIncludingEarlierProceedings({...opened, who}, 'post-stated', 'accused-moved').flatMap(
      ({details}) => details.before ?? [],
    )
    if (post && [who, ...stated].every((known) => isDifferentPosition(known, post)))
      notices.push({
        title: t('branch.news.moved', {name: who.name}),
        text: [post.post, post.agency].filter(Boolean).join(' '),
        items: [
          noticeItem(
            t('branch.news.record', {step: t('docket.step.accused-moved')}),
            newStepPath(opened.docket.id, 'accused-moved', who.id),
          ),
        ],
      })
  }
  const shown = notices.map((notice) => ({tone: 'attention', ...notice}))
  return shown.length > 0 ? {view: 'integrity/branch/_news', model: {notices: shown}} : null
}
