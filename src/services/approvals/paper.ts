// An approval request: what a module provides for it, and the document format that all requests share.

import type {Ability, Caller, Deps, Office, Reader, Translate, Tx} from '#core'
import type {Message} from '#lib'
import type {
  DocumentBlock,
  DocumentBody,
  DocumentCell,
  DocumentTemplate,
  Note,
  RequireAuthor,
  Sheet,
  Wording,
} from '#services/documents'
import type {Stake, Typing} from '#services/from-paper'
import {type Day, type Lang, typedBlocks} from '#thai'
import type {Fact} from '#web'

export {type DocumentBlock, type DocumentBody, shownBlocks, shownDocument} from '#services/documents'

export type ApprovalRequest = {
  /** The unit that the request belongs to; it determines who may decide. */
  unitId: string
  unitName: string
  /** เรื่อง */
  title: string
  /** In satang, if the request is about money: a delegate decides up to his limit. */
  amount: number | null
  document: DocumentBody
  /** Makes `document` editable before it is proposed. `shippedBody` gives both. */
  wording?: Wording | undefined
  /** What the request asks of the last office; left out where it asks for approval. */
  asks?: 'information' | 'orders'
  /** The names of people and units in the document, by id. Left out where none of these names can change. */
  names?: Readonly<Record<string, string>>
  /** Takes the place of the kind's `covers`, if only some requests of the kind need covering sentences. */
  covers?: string
}

/**
 * Helps to build a document that names units and people. Whoever is renamed while the request is open keeps the earlier
 * name in it, because a name is not what is decided. `usedNames` collects every name that `say` returned.
 */
export function nameFreezer(frozen: ApprovalRequest['names'] = {}) {
  const usedNames: Record<string, string> = {}
  const frozenName = (id: string, nameNow: string): string => {
    // only one name is stored for an id, so a unit that stands in a document twice has the same in both places
    const name = frozen[id] ?? usedNames[id] ?? nameNow
    usedNames[id] = name
    return name
  }
  return {say: frozenName, usedNames}
}

/** `signature`: one side's signature under something that all sides sign, such as an agreement. */
export type RouteStep = {office: Office; kind: 'opinion' | 'signature' | 'decision'}

/** A route, lowest office first. Only the last step decides or signs last. `label` is a message key. */
export type RouteTemplate = {id: string; label: string; steps: RouteStep[]}

/**
 * What an office is asked. The last one decides, unless the document is a report, of which it takes note
 * (`information`) or whose proposed orders it gives (`orders`).
 */
export type RequestedAct = RouteStep['kind'] | NonNullable<ApprovalRequest['asks']>

export type Ending = 'approved' | 'noted' | 'ordered' | 'rejected' | 'returned' | 'recalled'

/** How a request ended. `on` is the day of the signature; `office` is the one that decided, whoever signed for it. */
export type Ended = {
  decisionId: string
  state: Ending
  on: Day
  office: Office | null
  words: string | null
  /** The lines under the last signature. */
  signature?: string[]
  /** The registry's number, if one was typed together with a signature on paper. */
  letter?: string | null | undefined
}

type FrozenText = {document: DocumentBody; names: ApprovalRequest['names']}
type Submitted = FrozenText & {subjectId: string; proposedOn: Day}
/** A masked text confirms a guessed name, so `mayRead` is true only for those who may reveal the names. */
type RemarkFilter = {mask(text: string): string; mayRead: boolean}

/** What the proposer states. Without `proposedOn`, the proposal is dated today. */
export type Routing = {route: string | null; note: string | null; proposedOn?: Day | null | undefined}

/** One kind of approval request, by its matter in `Module.approvalKinds`. */
export type ApprovalKind = {
  /** A message key. */
  label: string
  /** The record the request is about, by its subject's name in abilities. */
  subject: string
  /** For a record with several documents: the only act whose paper marks are shown beside the request. */
  paperAct?: string
  /** The first route is the usual one. */
  routes: [RouteTemplate, ...RouteTemplate[]]
  href(subjectId: string): string
  /**
   * Builds the request from the current record, with the names it was proposed with; null without such a record.
   * `isCopy`: it was signed before it was typed, so it must not tell how things stand today.
   */
  draw(
    db: Reader,
    subjectId: string,
    names?: ApprovalRequest['names'],
    isCopy?: boolean,
  ): Promise<ApprovalRequest | null>
  /**
   * What comparing the text cannot show: figures in the record that were worked out from other records, which have changed
   * since. A kind that has such figures follows up their amendment itself.
   */
  outdated?(deps: Deps, db: Reader, subjectId: string): Promise<Message[]>
  /**
   * For a record that keeps a copy of what was proposed, so that `draw` never differs: how its sources have changed since.
   * `on`: the day of the signature. Every reader of the request is shown the answer.
   */
  drifted?(deps: Deps, db: Reader, request: Submitted, on: Day): Promise<Message[]>
  /** The module's own proposal with its guards. Differences are taken over by a recall and this. @returns the request's id */
  propose?(tx: Tx, deps: Deps, subjectId: string, input: Routing): Promise<string>
  /** In place of both, where the record has to be worked out again first. @returns the page to go to */
  proposeAnew?(tx: Tx, deps: Deps, subjectId: string, input: Routing): Promise<string>
  /** Returns the latest day that the frozen document reports on, such as the day of its figures. No proposal is dated earlier. */
  earliestDay?(db: Reader, subjectId: string): Promise<Day | null | undefined>
  /** Updates a record that stores the date of its proposal, after that date was corrected. */
  redate?(tx: Tx, subjectId: string, proposedOn: Day): Promise<void>
  /** Lets whoever may propose the record reword the request. An open request is always frozen. */
  requireAuthor?: RequireAuthor
  /** The head of the request's unit proposes it. Any other request comes from the proposer's own post and unit. */
  isFromUnitHead?: boolean
  /** What the text is, if it proposes nothing by itself: 'ร่างประกาศ'. It is printed between covering sentences. */
  covers?: string
  /** The mark at the top and bottom of each page that is printed of it: ลับ. */
  secrecy?: string
  /** Where only some of its records are secret: whether this one is. */
  isSecret?(db: Reader, subjectId: string): Promise<boolean>
  /** The request's text without what this reader may not see of the record; null if its papers hide nothing from him. */
  redacted?(db: Reader, ability: Ability, subjectId: string, frozen: FrozenText): Promise<DocumentBody | null>
  /**
   * For a paper that may show a sealed name: returns the accounts that may open its scans at this moment, or 'all' if
   * nobody with this ability needs to reveal the name first.
   */
  scanReaders?(deps: {db: Reader; clock: Deps['clock']}, ability: Ability, subjectId: string): Promise<string[] | 'all'>
  /** For a record with sealed names, which must stay out of comments and reasons. `help` is the comment field's message key. */
  remarks?: {
    help: string
    filter(deps: {db: Reader; keys: Deps['keys']}, ability: Ability, subjectId: string): Promise<RemarkFilter>
  }
  /** Facts that are printed after the memorandum's opening but are not frozen, because they may be withheld later. */
  particulars?(db: Reader, ability: Ability, request: {id: string; subjectId: string}): Promise<DocumentBlock[]>
  /** Returns the main points of an open request for English pages. Every reader of the document sees them, so they must disclose nothing more. */
  summarise?(db: Reader, subjectId: string, t: Translate): Promise<Fact[]>
  /** The template of the document that is archived when the request is approved or noted. */
  printed?: DocumentTemplate
  /** The number of a record that is itself the memorandum. It is printed unless the request has a number of its own. */
  memorandumNumber?(db: Reader, subjectId: string): Promise<string | null>
  /** For a kind without `printed`: whether handwritten changes were recorded when the order was numbered. The printed request then says so. */
  isChangedBySigner?(db: Reader, subjectId: string): Promise<boolean>
  /** The order or letter itself, clean and with these lines under the signature. It is printed behind the open request. */
  toSign?(
    db: Reader,
    subjectId: string,
    signature: string[],
    caller: Caller,
    deps: Deps,
  ): Promise<Sheet | Sheet[] | null>
  /** The link to an annex that is kept out of the request, or null if this reader may not open it. `label` is a message key. */
  separateAnnex?(ability: Ability, subjectId: string): {label: string; href: string} | null
  /** The records that the request's record is part of. The signer is warned of their rule results too. */
  parents?(db: Reader, subjectId: string): Promise<{subject: string; id: string}[]>
  /** A note on how certain its legal basis is. It is shown beside the open request and on its routing slip. */
  doubt?(db: Reader, subjectId: string, t: Translate): Promise<string | undefined>
  /** Warnings for the signer that do not prevent the signature. Every reader of the request gets them. */
  warnings?(deps: Deps, subjectId: string, lang: Lang): Promise<string[]>
  /** What has changed in the record since the request was approved or noted; shown beside the document. */
  since?(db: Reader, subjectId: string, t: Translate): Promise<Note[]>
  /** For a request of the province: the units that it concerns. A delegate for all of these units may sign it on paper. */
  concernedUnits?(db: Reader, subjectId: string): Promise<string[]>
  /** Who has an interest in it, for a signature that is recorded from paper. */
  stake?(typing: Typing, subjectId: string): Promise<Stake>
  /** Brings the record into the state that follows from the decision. */
  ended(tx: Tx, subjectId: string, ended: Ended, deps: Deps): Promise<void>
  /**
   * Undoes `ended`, when its signature was recorded wrongly from paper. Without it such a request stays ended.
   * @throws Refusal conflict when something has followed that cannot be undone
   */
  reopen?(tx: Tx, subjectId: string): Promise<void>
}

/** Adds the number of an amendment to a document's title. The original has the number 0. */
export const markAmendment = (title: string, number = '0'): string =>
  number === '0' ? title : `${title} (ฉบับแก้ไข ครั้งที่ ${number})`

export const heading = (text: string): DocumentBlock => ({kind: 'heading', text})
export const text = (text: string): DocumentBlock => ({kind: 'text', text})

/** A text of several lines as one block per line; none for an empty text. */
export const lines = (typed: string | null): DocumentBlock[] =>
  (typed ?? '')
    .split(/\n+/)
    .filter(Boolean)
    .map((line) => text(line.trim()))

/** A typed text that begins with its label in bold; nothing for an empty text. */
export function labelled(label: string, typed: string | null): DocumentBlock[] {
  const [first, ...rest] = typedBlocks(typed)
  if (!first) return []
  return first.kind === 'text'
    ? [{kind: 'labelled', label, text: first.text}, ...rest]
    : [{kind: 'labelled', label, text: ''}, first, ...rest]
}

export const cell = (text: string): DocumentCell => ({text, number: false})
export const figure = (text: string): DocumentCell => ({text, number: true})

declare module '#core' {
  interface Module {
    /** What it submits for approval, by matter: `annual-audit-plan`. */
    approvalKinds?: Record<string, () => Promise<ApprovalKind>>
  }
}
