// Determines the stage of a gift declaration, and which rulings on it are possible.
import {giftOutcomes} from './gift.ts'
import type {GiftLaw} from './law.ts'
import type {GiftOutcome, GiftTable} from './tables.ts'

/** The reporter can change a report until it is sent to the ministry, decided or settled. */
export const isGiftEditable = ({state, sentUpOn, outcome}: GiftTable): boolean =>
  state === 'reported' && sentUpOn === null && outcome === null

/** A report is issued, and therefore archived, once it is decided or sent to the ministry. */
export const isGiftReportIssued = ({decidedOn, sentUpOn}: GiftTable): boolean => decidedOn !== null || sentUpOn !== null

export const canKeepGift = ({giverIs, amount, receivedOn}: GiftTable, law: GiftLaw): boolean =>
  giverIs === 'relative' || amount <= law('customaryBaht', receivedOn) * 100

/**
 * Lists the decisions that can be made about a gift that an official reported, such as keeping or returning it. If the
 * gift was already returned or handed over, the only possible decision is to approve that.
 */
export const listPossibleGiftRulings = (gift: GiftTable, law: GiftLaw): GiftOutcome[] =>
  gift.outcome ? [gift.outcome] : giftOutcomes.filter((each) => each !== 'kept' || canKeepGift(gift, law))
