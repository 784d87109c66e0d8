// The approval types for the development plan and the decorations list.

import {translator} from '#core'
import {listOfficialIdsAndNames} from '#modules/personnel'
import {type ApprovalKind, buildYearlyApprovalHooks} from '#services/approvals'
import {isSamePerson} from '#services/signatures'
import {listProvinceDecorationProposals} from '../decoration/decoration.store.ts'
import {citation} from '../decoration/eligibility.ts'
import {yearlyDevelopmentDocument} from './document.actions.ts'
import {
  buildDevelopmentSheet,
  developmentDocumentTemplate,
  developmentPrintView,
  readSubmittedDevelopmentText,
  requireDevelopmentAuthor,
} from './document.paper.ts'
import {findDevelopmentDocument, readDevelopmentApprovals} from './document.store.ts'
import {buildDevelopmentDocument} from './document.text.ts'
import {
  type DevelopmentDocumentType,
  decorationListDocumentType,
  developmentDocumentPath,
  developmentPlanDocumentType,
} from './document.ts'
import {listDevelopmentDocumentWarnings} from './warnings.ts'

const approvalKind = (matter: DevelopmentDocumentType): ApprovalKind => ({
  ...buildYearlyApprovalHooks(yearlyDevelopmentDocument),
  label: `developmentDocument.matter.${matter}`,
  href: developmentDocumentPath,
  draw: buildDevelopmentDocument,
  requireAuthor: requireDevelopmentAuthor,
  printed: developmentDocumentTemplate(matter),
  warnings: (deps, id, lang) => listDevelopmentDocumentWarnings(deps, id, translator(lang)),
  async toSign(db, id, signature) {
    const {open} = await readDevelopmentApprovals(db, {id})
    return open
      ? {view: developmentPrintView, model: buildDevelopmentSheet(id, readSubmittedDevelopmentText(open), signature)}
      : null
  },
})

export const developmentApprovalKinds: Record<DevelopmentDocumentType, ApprovalKind> = {
  [developmentPlanDocumentType]: {...approvalKind(developmentPlanDocumentType), covers: 'ร่างแผนพัฒนาบุคลากร'},
  [decorationListDocumentType]: {
    ...approvalKind(decorationListDocumentType),
    covers: 'ร่างบัญชีรายชื่อ',
    doubt: async (_db, _id, t) =>
      citation.certainty === 'confirmed'
        ? undefined
        : t('decoration.certainty', {certainty: t(`rules.certainty.${citation.certainty}`)}),
    // Checks for a conflict of interest. A governor who is nominated for a decoration may still sign the list, because
    // the list only proposes awards. If a nominee enters the governor's signature in Mukda, a second person must verify
    // that entry.
    async stake({db, actor}, id) {
      const document = await findDevelopmentDocument(db, {id})
      const proposals = document ? await listProvinceDecorationProposals(db, document.unitId, document.year) : []
      const people = await listOfficialIdsAndNames(db, ['', ...proposals.map(({officialId}) => officialId)])
      return {isOwnMatter: people.some((person) => isSamePerson(person, actor))}
    },
  },
}
