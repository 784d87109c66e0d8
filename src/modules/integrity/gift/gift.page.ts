import {can, canSome, type Translate} from '#core'
import {editDocumentWordingPath} from '#services/documents'
import {type Day, formatBaht, formatDay} from '#thai'
import {listPage, type PageViewerContext, pageHead} from '#web'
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

export function giftBadge({state, ofGovernor, sentUpOn, outcome, ruling}: GiftTable, t: Translate) {
  if (state === 'closed') return {tone: 'good', label: t(`gift.outcome.${outcome}`)}
  if (state === 'withdrawn') return {tone: 'neutral', label: t('gift.stands.withdrawn')}
  const statusKey = state === 'decided' ? ruling : ofGovernor === 0 ? 'reported' : sentUpOn ? 'sentUp' : 'toSendUp'
  return {tone: state === 'decided' ? 'attention' : 'info', label: t(`gift.stands.${statusKey}`)}
}

type Years = {year: number; years: number[]; deleted: number}

export function giftsPage(rows: readonly GiftTable[], {year, years, deleted}: Years, reader: PageViewerContext) {
  const {lang, t} = reader
  const lacking = deleted > 0 && rows.length > 0 ? [t('gift.deleted', {count: deleted})] : []
  const place = {
    ...pageHead(t('gift.nav')),
    lead: [t('gift.lead', {year}), ...lacking].join(' '),
    add: `${giftsPath}/new`,
    addLabel: t('gift.add'),
    ...giftTabs(giftsPath, reader),
    clear: `${giftsPath}?year=${year}`,
    year,
    years: years
      .filter((each) => each !== year)
      .map((each) => ({
        label: t('giftPolicy.year', {year: each}),
        href: `${giftsPath}?year=${each}`,
        icon: 'calendar',
      })),
    empty: {why: t(deleted > 0 ? 'gift.deleted' : 'gift.none', {count: deleted}), todo: null, action: null},
  }
  const items = rows.map((gift) => {
    const {id, reporter, giver, receivedOn, amount} = gift
    return {href: giftPath(id), name: giftName(gift), reporter, giver, receivedOn, amount, badge: giftBadge(gift, t)}
  })
  return listPage(
    place,
    'gift.field.what',
    items,
    [
      {name: 'reporter', label: 'gift.field.reporter', of: ({reporter}) => reporter},
      {name: 'giver', label: 'gift.field.giver', of: ({giver}) => giver},
      {
        name: 'receivedOn',
        label: 'gift.field.receivedOn',
        of: ({receivedOn}) => formatDay(receivedOn, lang, 'short'),
        as: 'nowrap',
      },
      {name: 'amount', label: 'gift.baht', of: ({amount}) => formatBaht(amount), as: 'number'},
      {name: 'state', label: 'gift.standing', of: ({badge}) => badge},
    ],
    t,
  )
}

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
