// The approval types for the development plan and the decorations list.

import {translator} from '#core'
import {namedOfficials} from '#modules/personnel'
import {type ApprovalKind, yearlyDocumentRoutes} from '#services/approvals'
import {isSamePerson} from '#services/from-paper'
import {listedProposals} from '../decoration/decoration.store.ts'
import {citation} from '../decoration/reach.ts'
import {proposeDocument, restoreApproval} from './document.actions.ts'
import {buildSheet, documentTemplate, printView, readFrozenText, requireAuthor} from './document.paper.ts'
import {findDocument, readRequests} from './document.store.ts'
import {drawDocument} from './document.text.ts'
import {documentPath, documentSubject, documents, listMatter, type Matter, planMatter} from './document.ts'
import {readDocumentWarnings} from './warnings.ts'

const approvalKind = (matter: Matter): ApprovalKind => ({
  label: `developmentDocument.matter.${matter}`,
  subject: documentSubject,
  routes: yearlyDocumentRoutes,
  href: documentPath,
  draw: drawDocument,
  propose: proposeDocument,
  requireAuthor,
  printed: documentTemplate(matter),
  warnings: (deps, id, lang) => readDocumentWarnings(deps, id, translator(lang)),
  async toSign(db, id, signature) {
    const {open} = await readRequests(db, {id})
    return open ? {view: printView, model: buildSheet(id, readFrozenText(open), signature)} : null
  },
  async ended(tx, id, {state}, deps) {
    if (state !== 'approved') return restoreApproval(tx, deps, id)
    documents.tell(tx, await documents.locked(tx, id, null), 'approved')
  },
  reopen: async (tx, id) => documents.tell(tx, await documents.locked(tx, id, null), 'proposed'),
})

export const documentApprovals: Record<Matter, ApprovalKind> = {
  [planMatter]: {...approvalKind(planMatter), covers: 'ร่างแผนพัฒนาบุคลากร'},
  [listMatter]: {
    ...approvalKind(listMatter),
    covers: 'ร่างบัญชีรายชื่อ',
    doubt: async (_db, _id, t) =>
      citation.certainty === 'confirmed'
        ? undefined
        : t('decoration.certainty', {certainty: t(`rules.certainty.${citation.certainty}`)}),
    // A governor who is on the list may sign it, because the list grants nothing. A listed user who records the
    // signature needs a second person to verify it.
    async stake({db, actor}, id) {
      const document = await findDocument(db, {id})
      const proposals = document ? await listedProposals(db, document.unitId, document.year) : []
      const people = await namedOfficials(db, ['', ...proposals.map(({officialId}) => officialId)])
      return {isOwnMatter: people.some((person) => isSamePerson(person, actor))}
    },
  },
}
