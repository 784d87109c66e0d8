import type {Translate} from '#core'
import {confirmButton} from '#web'
import {engagementPath} from '../engagement/engagement.ts'
import type {CrossReferenceTable} from '../engagement/tables.ts'
import type {ReferenceEnd} from './cross-reference.store.ts'
import {paperPath} from './working-paper.ts'

type CrossReferencePageData = {references: readonly CrossReferenceTable[]; ends: ReadonlyMap<string, ReferenceEnd>}

/** The references of a paper or finding. */
export const referencesPath = (engagementId: string, fromId: string): string =>
  `${engagementPath(engagementId)}/references/${fromId}`

/** The address of the page that shows one end. */
export const hrefOf = (end: ReferenceEnd, engagementId: string): string =>
  end.kind === 'finding'
    ? `/audit/findings/${end.id}`
    : `${paperPath({engagementId, id: end.paperId ?? end.id})}${end.kind === 'evidence' ? '#evidence' : ''}`

export const endText = ({kind, label, title}: ReferenceEnd, t: Translate): string =>
  t(`paper.link.${kind}`, {label, title})

type Of = {
  /** The paper or finding whose page this is. */
  id: string
  writes: boolean
}

/**
 * For each reference of a paper or finding, or of evidence on its page: the thing at the other end. `through` names the
 * piece of evidence that the reference belongs to.
 */
export function referenceItems({references, ends}: CrossReferencePageData, {id, writes}: Of, t: Translate) {
  return references.flatMap(({engagementId, fromId, toId}) => {
    const own = fromId === id || toId === id ? id : ends.get(fromId)?.paperId === id ? fromId : toId
    const other = ends.get(own === fromId ? toId : fromId)
    const through = own === id ? undefined : ends.get(own)
    if (!other) return []
    return {
      id: other.id,
      label: endText(other, t),
      href: hrefOf(other, engagementId),
      through: through ? through.title : null,
      replaced: other.replaced || through?.replaced ? t('paper.link.replaced') : null,
      removal:
        writes && own === id
          ? confirmButton(
              {
                action: `${referencesPath(engagementId, id)}/${other.id}/removal`,
                label: t('paper.link.remove'),
                what: t('paper.link.removeWhat', {what: endText(other, t)}),
              },
              t,
            )
          : null,
    }
  })
}
