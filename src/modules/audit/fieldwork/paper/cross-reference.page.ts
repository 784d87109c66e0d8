import type {Translate} from '#core'
import {confirmButton} from '#web'
import {engagementPath} from '../engagement/engagement.ts'
import type {CrossReferenceTable} from '../engagement/tables.ts'
import type {CrossReferencedRecord} from './cross-reference.store.ts'
import {workingPaperPath} from './working-paper.ts'

type CrossReferencePageData = {
  references: readonly CrossReferenceTable[]
  ends: ReadonlyMap<string, CrossReferencedRecord>
}

/** Returns the path under which the cross-references of a working paper or finding are managed. */
export const referencesPath = (engagementId: string, fromId: string): string =>
  `${engagementPath(engagementId)}/references/${fromId}`

/** Returns the path of the page that shows a cross-referenced working paper, finding or piece of evidence. */
export const crossReferencedRecordPath = (end: CrossReferencedRecord, engagementId: string): string =>
  end.kind === 'finding'
    ? `/audit/findings/${end.id}`
    : `${workingPaperPath({engagementId, id: end.paperId ?? end.id})}${end.kind === 'evidence' ? '#evidence' : ''}`

export const formatCrossReferencedRecord = (
  {kind, label, title, isWithdrawn}: CrossReferencedRecord,
  t: Translate,
): string => t(`paper.link.${kind}`, {label, title}) + (isWithdrawn ? ` · ${t('finding.state.withdrawn')}` : '')

type CurrentRecord = {
  /** The id of the working paper or finding whose page is shown. */
  id: string
  writes: boolean
}

/**
 * Lists the records that are cross-referenced with the current working paper or finding. References made to one of the
 * working paper's evidence files are included, and `through` then names that file.
 */
export function buildCrossReferenceItems(
  {references, ends}: CrossReferencePageData,
  {id, writes}: CurrentRecord,
  t: Translate,
) {
  return references.flatMap(({engagementId, fromId, toId}) => {
    const own = fromId === id || toId === id ? id : ends.get(fromId)?.paperId === id ? fromId : toId
    const other = ends.get(own === fromId ? toId : fromId)
    const through = own === id ? undefined : ends.get(own)
    if (!other) return []
    return {
      id: other.id,
      label: formatCrossReferencedRecord(other, t),
      href: crossReferencedRecordPath(other, engagementId),
      through: through ? through.title : null,
      replaced: other.replaced || through?.replaced ? t('paper.link.replaced') : null,
      removal:
        writes && own === id
          ? confirmButton(
              {
                action: `${referencesPath(engagementId, id)}/${other.id}/removal`,
                label: t('paper.link.remove'),
                what: t('paper.link.removeWhat', {what: formatCrossReferencedRecord(other, t)}),
              },
              t,
            )
          : null,
    }
  })
}
