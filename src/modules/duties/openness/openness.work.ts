// Adds content about public disclosure (the 'openness' duty) to the generic pages for a duty's year and its checklist
// items.

import {can} from '#core'
import {fiscalYearOf, formatDay} from '#thai'
import {optionalFact} from '#web'
import {listDutyEvidence} from '../duty.store.ts'
import {dutyItemPath, dutyItemSubject} from '../duty.ts'
import type {ActionLink, DutyKindHooks, DutyPageContext} from '../kind-hooks.ts'
import {isChecklistUnconfirmed} from '../list/warning.ts'
import {listDisclosureScores, listDisclosures, listItemsWithDisclosures} from './disclosure.store.ts'
import {
  disclosurePath,
  disclosuresPath,
  findCustomItaCalendar,
  isDisclosureRequired,
  itaCalendarPath,
  listItaPhases,
  publicationPath,
  publicDisclosurePath,
} from './disclosure.ts'
import {listItemIdsWithEmptyDisclosure} from './empty-editions.ts'
import {buildItaScoreDetails} from './measure/measure.page.ts'
import {findItaResult, formatItaScore, itaResultPath, yearMeasuresPath} from './measure/measure.ts'

const card = (id: string, title: string, facts: object[]) => ({view: 'duties/openness/card', model: {id, title, facts}})

const warnOfEmptyEditions = ({t}: DutyPageContext, items: {text: string; href: string}[]) => ({
  view: 'partials/callout',
  model: {tone: 'attention', title: t('openness.emptyEdition.title'), text: t('openness.emptyEdition.advice'), items},
})

const actionLinks =
  ({t}: DutyPageContext) =>
  (shows: boolean, name: string, href: string, next = false): ActionLink[] =>
    shows ? [{name: `openness-${name}`, label: t(`openness.way.${name}`), href, next}] : []

export const opennessHooks: DutyKindHooks = {
  async year(reading) {
    const {deps, duty, may, lang, t} = reading
    const {id, unitId, fiscalYear: year} = duty
    const today = deps.clock.today()
    const link = actionLinks(reading)
    const [all, result] = await Promise.all([
      listItemsWithDisclosures(deps.db, id),
      findItaResult(deps.db, unitId, year),
    ])
    const owed = all.filter(({item}) => isDisclosureRequired(item))
    const waiting = owed.filter(({latest}) => latest?.state !== 'standing')
    const scored = all.flatMap(({score}) => (score ? [score.finalScore ?? score.score] : []))
    const mean =
      scored.length > 0 ? formatItaScore((100 * scored.reduce((sum, each) => sum + each)) / scored.length) : null
    const path = all.some(({latest}) => latest?.state === 'standing') ? publicDisclosurePath(year) : null
    const published = [
      ...optionalFact(
        t('openness.state.standing'),
        t('openness.of', {some: owed.length - waiting.length, all: owed.length}),
      ),
      ...optionalFact(t('openness.address'), path, {href: publicDisclosurePath(year)}),
      ...optionalFact(t('openness.mean'), mean, {note: t('openness.meanOf', {count: scored.length})}),
    ]
    const windows = listItaPhases(duty).flatMap(({name, from, until}) =>
      optionalFact(
        t(`openness.window.${name}`),
        `${formatDay(from, lang, 'short')} – ${formatDay(until, lang, 'short')}`,
        {
          note: from <= today && today <= until ? t('openness.now') : null,
        },
      ),
    )
    // Until the office enters this year's assessment calendar, the dates shown may come from another year, so display a
    // warning. Confirming the checklist does not remove the warning, because it confirms only the items, not the dates.
    const isBorrowed =
      findCustomItaCalendar(duty)?.year !== year && (duty.listEditedOn !== null || isChecklistUnconfirmed(duty))
    if (isBorrowed) windows.unshift(...optionalFact(t('dutyItem.field.state'), t('dutyList.borrowedCalendar')))
    const producible = may.keep && waiting.some(({item}) => item.page !== null)
    const emptyIds = may.keep ? await listItemIdsWithEmptyDisclosure(reading, 'dutyId', id) : []
    const emptyItems = all
      .filter(({item}) => emptyIds.includes(item.id))
      .map(({item}) => ({text: `${item.code} ${item.title}`, href: dutyItemPath(item.id)}))
    return {
      main: [
        ...(emptyItems.length > 0 ? [warnOfEmptyEditions(reading, emptyItems)] : []),
        card('published', t('openness.title'), published),
      ],
      aside: [
        ...(result ? [card('result', t('measure.resultOf', {year}), buildItaScoreDetails(result, t))] : []),
        ...(windows.length > 0 ? [card('windows', t('openness.windows'), windows)] : []),
      ],
      ways: [
        ...link(producible, 'all', publicationPath(id), true),
        ...link(may.keep, 'calendar', itaCalendarPath(id), isBorrowed && !isChecklistUnconfirmed(duty)),
        ...link(true, 'addresses', disclosuresPath(id)),
        ...link(true, 'measures', yearMeasuresPath(year)),
        ...link(may.keep && year <= fiscalYearOf(today), 'result', itaResultPath(year)),
      ],
    }
  },

  async item(reading, item) {
    const {deps, caller, duty, may, t} = reading
    const [editions, [score], evidence] = await Promise.all([
      listDisclosures(deps.db, 'itemId', item.id),
      listDisclosureScores(deps.db, 'itemId', item.id),
      listDutyEvidence(deps.db, 'itemId', item.id),
    ])
    const standing = editions.find(({state}) => state === 'standing')
    const link = actionLinks(reading)
    const at = (end: string) => disclosurePath(item.id, end)
    const publishes = may.keep && isDisclosureRequired(item)
    const isBacked =
      standing?.evidenceId ||
      evidence.some(
        ({url, page, withdrawnOn}) => !withdrawnOn && (standing?.url ? url === standing.url : page === item.page),
      )
    const href = publicDisclosurePath(duty.fiscalYear, item.code)
    const published = [
      ...(standing
        ? optionalFact(t('openness.address'), (deps.config.publicUrl ?? '') + href, {
            href,
            note: isBacked && isDisclosureRequired(item) ? null : t('openness.stillPublic'),
          })
        : optionalFact(t('dutyItem.field.state'), t('openness.state.none'))),
      ...editions.flatMap(({id, edition, state, publishedOn: day, withdrawnOn, reason}) =>
        optionalFact(t(`openness.state.${state}`), t('openness.edition', {edition, day}), {
          href: at(`editions/${id}`),
          note: withdrawnOn && t('dutyItem.withdrawn', {day: withdrawnOn, reason: reason ?? ''}),
        }),
      ),
    ]
    const scored = (['score', 'remark', 'explanation', 'finalScore'] as const).flatMap((name) =>
      optionalFact(t(`dutyItem.field.${name}`), score?.[name]?.toString() ?? null),
    )
    const withdraws = standing !== undefined && can(caller.ability, 'edit', dutyItemSubject, item)
    const isEmpty = withdraws && (await listItemIdsWithEmptyDisclosure(reading, 'itemId', item.id)).length > 0
    return {
      leads: publishes && !standing,
      main: [
        ...(isEmpty ? [warnOfEmptyEditions(reading, [])] : []),
        card('published', t('openness.title'), published),
        ...(score ? [card('score', t('openness.score'), scored)] : []),
      ],
      ways: [
        ...link(publishes && item.page !== null, standing ? 'again' : 'pages', at('pages'), !standing),
        ...link(publishes, 'link', at('link'), !standing && item.page === null),
        ...link(publishes, 'file', at('file'), !standing && item.page === null),
        ...link(publishes && Boolean(standing?.url), 'date', at(`date/${standing?.id}`)),
        ...link(withdraws, 'withdrawal', at(`withdrawal/${standing?.id}`)),
        ...link(may.keep && item.state !== 'dropped', 'score', at('score')),
      ],
    }
  },
}
