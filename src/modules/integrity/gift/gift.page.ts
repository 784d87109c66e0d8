import {can, canSome, type Translate} from '#core'
import {editDocumentWordingPath} from '#services/documents'
import {type Day, formatDay} from '#thai'
import {type PageViewerContext, pageHead} from '#web'
import {interestsPath} from '../interest/interest.ts'
import {buildLabelledFieldRows, listAvailableChangeLinks} from '../record-changes.ts'
import {giftActionDefinitions} from './gift.actions.ts'
import {
  giftName,
  giftPath,
  giftPoliciesPath,
  giftReportWordingKey,
  giftSubject,
  giftsPath,
  listMissingGiftReportDetails,
  parseGiftItems,
} from './gift.ts'
import {isGiftEditable} from './stage.ts'
import type {GiftTable} from './tables.ts'

export const giftTabs = (current: string, {ability, t}: Pick<PageViewerContext, 'ability' | 't'>) => ({
  tabsLabel: t('gift.nav'),
  tabs: [
    {label: t('gift.many'), href: giftsPath},
    ...(canSome(ability, 'read', 'Interest') ? [{label: t('interest.many'), href: interestsPath}] : []),
    {label: t('giftPolicy.one'), href: giftPoliciesPath},
  ].map((tab) => ({...tab, current: tab.href === current})),
})

export const giftCrumbs = (gift: GiftTable, t: Translate) => [
  {label: t('gift.nav'), href: giftsPath},
  {label: giftName(gift), href: giftPath(gift.id)},
]

/** The steps of a declaration, as its badge words them. Each follows `gift.` in a message key. */
export const giftProgressCodes = [
  ...['stands.reported', 'stands.toSendUp', 'stands.sentUp', 'stands.returned', 'stands.handed-over'],
  ...['outcome.returned', 'outcome.handed-over', 'outcome.kept', 'stands.withdrawn'],
]

export function getGiftProgress({state, ofGovernor, sentUpOn, outcome, ruling}: GiftTable): string {
  if (state === 'closed') return `outcome.${outcome}`
  if (state === 'withdrawn') return 'stands.withdrawn'
  return `stands.${state === 'decided' ? ruling : ofGovernor === 0 ? 'reported' : sentUpOn ? 'sentUp' : 'toSendUp'}`
}

const giftTones = {reported: 'info', decided: 'attention', closed: 'good', withdrawn: 'neutral'}

export const giftBadge = (gift: GiftTable, t: Translate) => ({
  tone: giftTones[gift.state],
  label: t(`gift.${getGiftProgress(gift)}`),
})

export function giftPage(gift: GiftTable, giversAgency: string | null, {ability, lang, t}: PageViewerContext) {
  const day = (on: Day | null) => on && formatDay(on, lang, 'long')
  const path = giftPath(gift.id)
  const {reporter, post, agency, receiver, relation, giver, giverAddress, occasion} = gift
  const {
    sentUpTo,
    sentUpLetter,
    ruling,
    rulingWords: rulingText,
    decidedByName,
    outcome,
    settledWords: settledText,
  } = gift
  const links = listAvailableChangeLinks(giftActionDefinitions, gift, ability, t)
  const main = links.find(({name}) => !['withdrawal', 'correction', 'completeness'].includes(name)) ?? null
  const corrects = isGiftEditable(gift) && can(ability, 'report', giftSubject, gift)
  return {
    ...pageHead(giftName(gift), {label: t('gift.nav'), href: giftsPath}),
    version: gift.version,
    state: gift.state,
    badge: giftBadge(gift, t),
    main,
    menu: [
      {label: t('gift.print'), href: `${path}/print`, icon: 'printer'},
      ...(corrects ? [{label: t('gift.correct'), href: `${path}/edit`, icon: 'pencil'}] : []),
      ...(corrects && gift.accountId !== null
        ? [
            {
              label: t('wording.form.edit.title'),
              href: editDocumentWordingPath(giftReportWordingKey, gift.id),
              icon: 'pencil',
            },
          ]
        : []),
      ...links
        .filter((link) => link !== main)
        .map((link) => ({...link, icon: {withdrawal: 'trash', correction: 'pencil'}[link.name] ?? 'check'})),
    ],
    items: parseGiftItems(gift).map((item) => ({...item, kind: t(`gift.kind.${item.kind}`)})),
    amount: gift.amount,
    facts: buildLabelledFieldRows(
      'gift',
      {
        ...{reporter, post, agency, reportedOn: day(gift.reportedOn), receiver, relation, knownOn: day(gift.knownOn)},
        ...{giver, giverIs: t(`gift.giverIs.${gift.giverIs}`), agencyId: giversAgency, giverAddress},
        ...{receivedOn: day(gift.receivedOn), occasion},
        itemsMissing: listMissingGiftReportDetails(gift)
          .map((name) => t(`gift.particular.${name}`))
          .join(', '),
        completedOn: day(gift.completedOn),
      },
      t,
    ),
    course: buildLabelledFieldRows(
      'gift',
      {
        ...{sentUpTo, sentUpLetter, sentUpOn: day(gift.sentUpOn)},
        ...{
          ruling: ruling && t(`gift.ruling.${ruling}`),
          rulingWords: rulingText,
          decidedByName,
          decidedOn: day(gift.decidedOn),
        },
        ...{
          outcome: outcome && t(`gift.outcome.${outcome}`),
          settledOn: day(gift.settledOn),
          settledWords: settledText,
        },
      },
      t,
    ),
  }
}
