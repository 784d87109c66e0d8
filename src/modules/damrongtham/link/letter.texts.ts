import {pluckIds} from '#lib'
import {defineProposedTexts} from '#services/proposed-texts'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {listActiveReferralsWrittenFor, loadReferralOriginalMatter} from './link.store.ts'
import {isDraftReferral, referralPath, referralSubject} from './link.ts'
import type {ReferralTable} from './tables.ts'

export const maxLetterSpotLength = 500

export const letterSourceColumns = ['title', 'what', 'spot', 'district', 'subdistrict'] as const

/**
 * The subject, text and place of a referral letter, which are proposed from its matter. The columns always hold the text
 * that was checked for petitioners' names, so readers need not resolve them. See `followCorrectedMatterText`.
 */
export const referralLetterTexts = defineProposedTexts({
  name: 'damrongtham.letter',
  table: 'link',
  record: referralSubject,
  editedBy: 'edit',
  isOpen: isDraftReferral,
  async compose(_, db, link) {
    const origin = await loadReferralOriginalMatter(db, link)
    const spot = formatMatterLocation(origin).slice(0, maxLetterSpotLength) || null
    return {title: origin.title, what: origin.what, spot}
  },
  label: (part) => `link.field.${part}`,
  formPath: ({id}) => `${referralPath(id)}/correct`,
  touchedBy: {
    hears: [matterSubject],
    async ids(db, events) {
      const corrections = events.filter(
        ({type, changedFields = []}) =>
          type === 'damrongtham.matter.changed' &&
          changedFields.some((name) => letterSourceColumns.some((column) => name.startsWith(column))),
      )
      return pluckIds(
        await listActiveReferralsWrittenFor(
          db,
          corrections.map(({subjectId}) => subjectId),
        ),
      )
    },
  },
})

/** Returns the draft whose texts a new letter about `origin` starts with: the `earlier` letter's, or else the matter's. */
export const toStartingDraft = (origin: MatterTable, earlier: ReferralTable | undefined) =>
  ({id: '', ...earlier, originId: origin.id, state: 'returned'}) as ReferralTable
