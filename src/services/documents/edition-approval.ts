// Finds who approved an archived edition. The approval is read whenever the edition is shown, and is not archived.
import type {Deps} from '#core'
import type {DocumentApproval} from './layout/approval.ts'

declare module '#core' {
  interface Module {
    /** Lists the approvals of a document's archived editions, by the ID of the edition. */
    editionApprovals?(deps: Deps, kind: string, subjectId: string): Promise<Map<string, DocumentApproval>>
  }
}

export async function loadEditionApprovals(deps: Deps, kind: string, subjectId: string) {
  const module = deps.modules.find(({editionApprovals}) => editionApprovals)
  return (await module?.editionApprovals?.(deps, kind, subjectId)) ?? new Map<string, DocumentApproval>()
}
