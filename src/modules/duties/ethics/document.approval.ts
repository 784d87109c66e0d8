// The approval types for the ethics plan and the yearly report.
import {type ApprovalKind, buildYearlyApprovalHooks} from '#services/approvals'
import {dutyById} from '../duty.store.ts'
import {dutyPath} from '../duty.ts'
import {findFirstEthicsDay, yearlyEthicsDocuments} from './document.actions.ts'
import {buildEthicsAuthorGuard, buildEthicsRequestDrawer, ethicsTemplates} from './document.paper.ts'
import {readEthicsDocumentState} from './document-state.ts'
import {type EthicsDocumentKind, ethicsDocumentDefinitions} from './ethics.ts'

function defineApproval(kind: EthicsDocumentKind): ApprovalKind {
  const {title, label, act} = ethicsDocumentDefinitions[kind]
  return {
    ...buildYearlyApprovalHooks(yearlyEthicsDocuments[kind]),
    label,
    href: dutyPath,
    paperAct: act,
    covers: `ร่าง${title}`,
    printed: ethicsTemplates[kind],
    requireAuthor: buildEthicsAuthorGuard(kind),
    draw: buildEthicsRequestDrawer(kind),
    async toSign(db, id, signature, _caller, deps) {
      const {view, draw} = ethicsTemplates[kind]
      const drawn = await draw(deps, db, id)
      return drawn && {view, model: {...drawn.model, signature}}
    },
    earliestDay: async (db, id) =>
      (await readEthicsDocumentState(db, id, kind)).signed?.closedOn ??
      findFirstEthicsDay(await dutyById(db, id), kind)?.day,
  }
}

export const ethicsApprovals = {plan: defineApproval('plan'), report: defineApproval('report')}
