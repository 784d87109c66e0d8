import {can, type Translate, translateTerms} from '#core'
import {addDays, addMonths, type Day, formatDay} from '#thai'
import {type PageViewerContext, pageHead} from '#web'
import type {GiftLaw} from '../gift/law.ts'
import {buildLabelledFieldRows, listAvailableChangeLinks} from '../record-changes.ts'
import {interestActionDefinitions, postChangeSteps} from './interest.actions.ts'
import {
  interestPath,
  interestSubject,
  interestsPath,
  isAwaitingInterestDeclaration,
  listInterestsToDivest,
  officialInterestsPath,
} from './interest.ts'
import type {InterestTable, PostChangeTable} from './tables.ts'

/** The tone of each step of a position change, in their order. */
export const postChangeTones = {
  toDeclare: 'attention',
  toGiveUp: 'attention',
  toNotify: 'attention',
  done: 'good',
  waived: 'neutral',
  void: 'neutral',
}

export function getPostChangeProgress(
  change: PostChangeTable,
  interests: readonly InterestTable[],
): keyof typeof postChangeTones {
  if (change.state !== 'standing') return change.state
  if (isAwaitingInterestDeclaration(change)) return 'toDeclare'
  if (listInterestsToDivest(change, interests).some(({givenUpOn}) => !givenUpOn)) return 'toGiveUp'
  return change.naccToldOn ? 'done' : 'toNotify'
}

export function buildPostChangeBadge(change: PostChangeTable, interests: readonly InterestTable[], t: Translate) {
  const progress = getPostChangeProgress(change, interests)
  return {tone: postChangeTones[progress], label: t(`postChange.stands.${progress}`)}
}

/**
 * Builds the model of the `_interests` partial. `from` is the ID of the position change to which the form returns after
 * saving.
 */
export function interestsCard(
  holder: {officialId: string; unitId: string},
  rows: readonly InterestTable[],
  agencies: ReadonlyMap<string, {label: string}>,
  {ability, lang, t}: PageViewerContext,
  from?: string,
) {
  const add = `${officialInterestsPath(holder.officialId)}/new${from ? `?from=${from}` : ''}`
  return {
    add: can(ability, 'declare', interestSubject, holder) ? add : null,
    rows: rows.map((row) => ({
      party: row.party,
      about: [
        t(`interest.nature.${row.nature}`),
        t(`interest.heldBy.${row.heldBy}`),
        translateTerms(agencies.get(row.agencyId ?? '')?.label ?? '', lang),
        row.words,
      ]
        .filter(Boolean)
        .join(' · '),
      badge: row.givenUpOn
        ? {tone: 'neutral', label: t('interest.givenUp', {day: row.givenUpOn})}
        : {tone: 'info', label: t('interest.declared', {day: row.declaredOn})},
      correction: can(ability, 'correct', interestSubject, row) ? `${interestPath(row.id)}/correction` : null,
      end: listAvailableChangeLinks(interestActionDefinitions, row, ability, t)[0] ?? null,
    })),
  }
}

export function postChangePage(
  change: PostChangeTable,
  interests: InterestTable[],
  law: GiftLaw,
  reader: PageViewerContext,
) {
  const {ability, lang, t} = reader
  const {name, postTaken, postLeft, effectiveOn, naccLetter} = change
  const day = (on: Day | null) => on && formatDay(on, lang, 'long')
  const links = listAvailableChangeLinks(postChangeSteps, change, ability, t)
  const main = links.find(({name}) => name === 'declaration' || name === 'notice') ?? null
  const years = law('yearsAfterLeaving', effectiveOn)
  const obligation = postTaken
    ? t('postChange.taken', {days: law('giveUpDays', effectiveOn)})
    : t('postChange.left', {years, until: addDays(addMonths(effectiveOn, years * 12), -1)})
  return {
    ...pageHead(name, {label: t('interest.many'), href: interestsPath}),
    version: change.version,
    badge: buildPostChangeBadge(change, interests, t),
    lead: change.state === 'standing' ? obligation : t('postChange.asksNothing'),
    main,
    menu: links
      .filter((link) => link !== main)
      .map((link) => ({...link, icon: {waiver: 'close', revival: 'check', correction: 'pencil'}[link.name] ?? 'mail'})),
    facts: buildLabelledFieldRows(
      'postChange',
      {
        ...{postTaken, postLeft, orderedOn: day(change.orderedOn), effectiveOn: day(effectiveOn)},
        ...{declaredOn: day(change.declaredOn), naccToldOn: day(change.naccToldOn), naccLetter},
      },
      t,
    ),
  }
}
