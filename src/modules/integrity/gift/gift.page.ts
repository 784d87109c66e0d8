import {can, canSome, type Translate, translator} from '#core'
import {cell, type DocumentBlock, figure, memo, nameLine, text} from '#services/approvals'
import {type Day, formatBaht, formatDay} from '#thai'
import {listPage, type PageReader, pageHead} from '#web'
import {interestsPath} from '../interest/interest.ts'
import {factsOf, linksOf} from '../record-changes.ts'
import {giftChanges, isChangeable, rulingsOf} from './gift.actions.ts'
import {giftName, giftPath, giftSubject, giftsPath, itemsOf, policiesPath} from './gift.ts'
import type {GiftLaw} from './law.ts'
import type {GiftTable} from './tables.ts'

export const giftTabs = (current: string, {ability, t}: Pick<PageReader, 'ability' | 't'>) => ({
  tabsLabel: t('gift.nav'),
  tabs: [
    {label: t('gift.many'), href: giftsPath},
    ...(canSome(ability, 'read', 'Interest') ? [{label: t('interest.many'), href: interestsPath}] : []),
    {label: t('giftPolicy.one'), href: policiesPath},
  ].map((tab) => ({...tab, current: tab.href === current})),
})

export const giftCrumbs = (gift: GiftTable, t: Translate) => [
  {label: t('gift.many'), href: giftsPath},
  {label: giftName(gift), href: giftPath(gift.id)},
]

export function giftBadge({state, ofGovernor, sentUpOn, outcome, ruling}: GiftTable, t: Translate) {
  if (state === 'closed') return {tone: 'good', label: t(`gift.outcome.${outcome}`)}
  if (state === 'withdrawn') return {tone: 'neutral', label: t('gift.stands.withdrawn')}
  const stands = state === 'decided' ? ruling : ofGovernor === 0 ? 'reported' : sentUpOn ? 'sentUp' : 'toSendUp'
  return {tone: state === 'decided' ? 'attention' : 'info', label: t(`gift.stands.${stands}`)}
}

type Years = {year: number; years: number[]; deleted: number}

export function giftsPage(rows: readonly GiftTable[], {year, years, deleted}: Years, reader: PageReader) {
  const {lang, t} = reader
  const lacking = deleted > 0 && rows.length > 0 ? [t('gift.deleted', {count: deleted})] : []
  const place = {
    ...pageHead(t('gift.many')),
    lead: [t('gift.lead', {year}), ...lacking].join(' '),
    add: `${giftsPath}/new`,
    addLabel: t('gift.add'),
    ...giftTabs(giftsPath, reader),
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
      {label: 'gift.field.reporter', of: ({reporter}) => reporter},
      {label: 'gift.field.giver', of: ({giver}) => giver},
      {label: 'gift.field.receivedOn', of: ({receivedOn}) => formatDay(receivedOn, lang, 'short'), as: 'nowrap'},
      {label: 'gift.baht', of: ({amount}) => formatBaht(amount), as: 'number'},
      {label: 'gift.standing', of: ({badge}) => badge},
    ],
    t,
  )
}

export function giftPage(gift: GiftTable, giversAgency: string | null, {ability, lang, t}: PageReader) {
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
  const links = linksOf(giftChanges, gift, ability, t)
  const main = links.find(({name}) => name !== 'withdrawal' && name !== 'correction') ?? null
  const corrects = isChangeable(gift) && can(ability, 'report', giftSubject, gift)
  return {
    ...pageHead(giftName(gift), {label: t('gift.many'), href: giftsPath}),
    version: gift.version,
    state: gift.state,
    badge: giftBadge(gift, t),
    main,
    menu: [
      {label: t('gift.print'), href: `${path}/print`, icon: 'printer'},
      ...(corrects ? [{label: t('gift.correct'), href: `${path}/edit`, icon: 'pencil'}] : []),
      ...links
        .filter((link) => link !== main)
        .map((link) => ({...link, icon: {withdrawal: 'trash', correction: 'pencil'}[link.name] ?? 'check'})),
    ],
    items: itemsOf(gift).map((item) => ({...item, kind: t(`gift.kind.${item.kind}`)})),
    amount: gift.amount,
    facts: factsOf(
      'gift',
      {
        ...{reporter, post, agency, reportedOn: day(gift.reportedOn), receiver, relation, knownOn: day(gift.knownOn)},
        ...{giver, giverIs: t(`gift.giverIs.${gift.giverIs}`), agencyId: giversAgency, giverAddress},
        ...{receivedOn: day(gift.receivedOn), occasion},
      },
      t,
    ),
    course: factsOf(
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

const thai = translator('th')
const long = (day: Day) => formatDay(day, 'th', 'long')
const joinTexts = (...texts: (string | null | false)[]) => texts.filter(Boolean).join(' ')

/** The report in the order of the regulation's own form, with the decision under it. */
export function giftSheet(
  gift: GiftTable,
  {office, governor}: {office: string; governor: string},
  law: GiftLaw,
  decider: string | null,
) {
  const {reporter, post, agency, receiver, relation, knownOn, giver, giverAddress, ruling, outcome, settledOn} = gift
  const to = gift.ofGovernor === 1 ? (gift.sentUpTo ?? thai('gift.aboveGovernor')) : governor
  const table: DocumentBlock = {
    kind: 'table',
    head: [cell('ของขวัญที่ได้รับ'), cell('ประเภท'), figure('มูลค่าโดยประมาณ (บาท)')],
    rows: [
      ...itemsOf(gift).map(({what, kind, value}) => [
        cell(what),
        cell(thai(`gift.kind.${kind}`)),
        figure(formatBaht(value)),
      ]),
      [cell('รวม'), cell(''), figure(formatBaht(gift.amount))],
    ],
  }
  const document = {
    opening: joinTexts(
      `ข้าพเจ้า ${reporter}`,
      post && `ตำแหน่ง ${post}`,
      agency && `สังกัด ${agency}`,
      receiver ? `ขอรายงานว่า ${receiver} ซึ่งมีความสัมพันธ์เป็น${relation}ของข้าพเจ้า` : 'ขอรายงานว่าข้าพเจ้า',
      `ได้รับของขวัญจาก ${giver} (${thai(`gift.giverIs.${gift.giverIs}`)})`,
      giverAddress && `ที่อยู่ ${giverAddress}`,
      `เมื่อวันที่ ${long(gift.receivedOn)}`,
      knownOn && `ซึ่งข้าพเจ้าทราบเมื่อวันที่ ${long(knownOn)}`,
      'ดังนี้',
    ),
    blocks: [table, text(`เหตุผลที่รับของขวัญ ${gift.occasion}`)],
    closing: 'จึงเรียนมาเพื่อโปรดพิจารณา',
  }
  const title = `รายงานรายละเอียดข้อเท็จจริงเกี่ยวกับการรับของขวัญ${gift.state === 'withdrawn' ? ' (ถอนรายงานแล้ว)' : ''}`
  return {
    ...memo({title, day: gift.reportedOn, to, from: agency ?? office, document, letter: gift.sentUpLetter}),
    back: giftPath(gift.id),
    signature: [`(${reporter})`, ...(post && post !== reporter ? [post] : [])],
    ruling: ruling
      ? joinTexts(thai(`gift.ruling.${ruling}`), gift.rulingWords)
      : rulingsOf(gift, law)
          .map((each) => `(${'\u00a0'.repeat(3)}) ${thai(`gift.ruling.${each}`)}`)
          .join(' '),
    decider: gift.decidedOn ? [`(${gift.decidedByName})`, long(gift.decidedOn)] : [nameLine(decider), to],
    outcome:
      outcome &&
      settledOn &&
      joinTexts(thai(`gift.outcome.${outcome}`), `เมื่อวันที่ ${long(settledOn)}`, gift.settledWords),
  }
}
