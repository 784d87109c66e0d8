// The menu of an official's file, and which of its tabs have something to show.
import type {Translate} from '#core'
import type {Panel} from '#web'

type Link = {label: string; href: string}

type Content = Record<'print' | 'owner' | 'correction', string | null> & {
  entryMenu: {adds: (Link & {icon: string})[]; narrow: Link[]}
  timeline: object[]
  dated: object[]
  documents: {files: object[]} | null
  panels: Panel[]
}

export function frameOf(
  {print, owner, correction, entryMenu, timeline, dated, documents, panels}: Content,
  t: Translate,
) {
  return {
    menu: [
      ...(print ? [{label: t('official.paper.link'), href: print, icon: 'printer'}] : []),
      // without a correction this is the main action
      ...(owner && correction ? [{label: t('entry.owner.link'), href: owner, icon: 'user'}] : []),
      ...entryMenu.narrow.map((link) => ({...link, icon: 'lock'})),
      ...entryMenu.adds,
    ],
    hasCareer: timeline.length > 0 || dated.length > 0,
    hasDocuments: documents !== null || panels.some(({tab}) => tab === 'documents'),
    documentCount: documents?.files.length ?? null,
  }
}
