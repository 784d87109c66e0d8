import {can} from '#core'
import {type Calendar, fiscalYearOf, formatDay} from '#thai'
import {confirmButton, fact, type PageViewerContext, pageHead} from '#web'
import {engagementBadge, formatEngagementNumber} from '../../fieldwork/engagement/engagement.page.ts'
import {engagementPath, isEngagementClosedOrCancelled} from '../../fieldwork/engagement/engagement.ts'
import {auditorPath} from '../auditor/auditor.ts'
import type {SlotRow} from './slot.store.ts'
import {countDaysLostToHolidays, schedulePath, scheduleYearPath, slotPath} from './slot.ts'
import {countSpanWorkingDays} from './working-time.ts'

/**
 * Builds the page of one slot in the audit schedule. It shows the auditor, the dates, the reason for accepting any
 * warnings, and the available actions.
 */
export function slotPage(slot: SlotRow, calendar: Calendar, reader: PageViewerContext) {
  const {ability, lang, t} = reader
  const {id, title, name, fromDay, toDay, personDays, reason, version, engagementId, officialId} = slot
  const may = !isEngagementClosedOrCancelled(slot) && can(ability, 'lead', 'Engagement', slot)
  return {
    ...pageHead(title, {label: t('schedule.title'), href: schedulePath}),
    badge: engagementBadge(slot, t),
    lead: formatEngagementNumber(slot, t),
    notices: buildNewHolidayNotices([slot], calendar, reader),
    facts: [
      fact(t('engagement.one'), title, {href: engagementPath(engagementId)}),
      fact(t('schedule.slot.auditor'), name, {href: auditorPath(officialId)}),
      fact(t('schedule.slot.fromDay'), formatDay(fromDay, lang, 'long')),
      fact(t('schedule.slot.toDay'), formatDay(toDay, lang, 'long')),
      fact(t('schedule.slot.personDays'), t('engagement.fact.days', {count: personDays})),
      fact(
        t('schedule.slot.working'),
        t('schedule.workingDays', {count: countSpanWorkingDays({fromDay, toDay}, calendar)}),
      ),
      ...(reason === null ? [] : [fact(t('schedule.slot.reason'), reason)]),
    ],
    move: may ? `${slotPath(id)}/edit` : null,
    split: may && fromDay < toDay && personDays > 1 ? `${slotPath(id)}/split` : null,
    removal: may
      ? confirmButton(
          {
            action: `${slotPath(id)}/removal`,
            label: t('schedule.remove'),
            what: t('schedule.removeWhat', {name}),
            follows: [t('schedule.removeFollows', {name})],
            danger: true,
            version,
          },
          t,
        )
      : null,
    back: scheduleYearPath(fiscalYearOf(fromDay)),
  }
}

/** Builds a notice that lists current and future slots which have lost working days to a new holiday. */
export function buildNewHolidayNotices(slots: readonly SlotRow[], calendar: Calendar, {today, t}: PageViewerContext) {
  const items = slots.flatMap((slot) => {
    const {id, name, title, fromDay, toDay} = slot
    const days = toDay < today || isEngagementClosedOrCancelled(slot) ? 0 : countDaysLostToHolidays(slot, calendar)
    return days > 0
      ? {text: t('schedule.newHoliday.slot', {name, title, fromDay, toDay, days}), href: slotPath(id)}
      : []
  })
  const notice = {tone: 'attention', title: t('schedule.newHoliday.title'), text: t('schedule.newHoliday.text'), items}
  return items.length > 0 ? [notice] : []
}
