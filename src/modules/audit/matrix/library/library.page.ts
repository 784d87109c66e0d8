import {can, canSome, type Translate} from '#core'
import type {PageReader} from '#web'
import {confirmButton} from '#web'
import {workTabs} from '../../engagement/work-tabs.ts'
import {withSubject} from '../matrix.ts'
import {textsShown} from '../matrix-text.ts'
import type {MatrixTemplateTable} from '../tables.ts'
import {type LibraryRow, type libraryFrom, libraryPath, templatePath} from './library.ts'

export const subjectPath = (subject: string): string => withSubject(libraryPath, subject)

/** The subjects, and the rows of one of them: by default the first. */
export function libraryPage(library: ReturnType<typeof libraryFrom>, wanted: string | undefined, reader: PageReader) {
  const {ability, t} = reader
  const {inUse, withdrawn} = library
  const bySubject = Map.groupBy([...inUse, ...withdrawn], ({subject}) => subject)
  const subject = wanted !== undefined && bySubject.has(wanted) ? wanted : (inUse[0]?.subject ?? '')
  const canEdit = canSome(ability, 'edit', 'MatrixTemplate')
  return {
    title: t('matrix.library.title'),
    ...workTabs('matrixLibrary', ability, t),
    lead: t('matrix.library.lead', {count: inUse.length}),
    add: canEdit ? withSubject(`${libraryPath}/new`, subject) : null,
    subject,
    subjects: [...bySubject].map(([name, some]) => ({
      label: name,
      note: t('matrix.library.rows', {count: some.filter(({own}) => own?.withdrawn !== 1).length}),
      href: subjectPath(name),
      current: name === subject,
    })),
    items: (bySubject.get(subject) ?? []).map((row) => itemOf(row, canEdit, reader)),
    total: inUse.length,
  }
}

function itemOf(row: LibraryRow, canEditAny: boolean, {ability, t}: PageReader) {
  const {id, own} = row
  const canEdit = own ? can(ability, 'edit', 'MatrixTemplate', own) : canEditAny
  const origin = own ? (own.withdrawn === 1 ? 'withdrawn' : 'own') : 'starting'
  return {
    id,
    ...textsShown(row, t),
    origin: {label: t(`matrix.library.${origin}`), tone: origin === 'own' ? 'info' : 'neutral'},
    edit: canEdit ? (own ? `${templatePath(id)}/edit` : `${libraryPath}/new?like=${id}`) : null,
    turn: canEdit && own ? turn(own, t) : null,
  }
}

function turn({id, risk, withdrawn}: MatrixTemplateTable, t: Translate) {
  const verb = withdrawn === 1 ? 'restoration' : 'withdrawal'
  const labels = {label: t(`programme.${verb}.label`), what: t(`programme.${verb}.what`, {subject: risk})}
  return confirmButton({action: `${templatePath(id)}/${verb}`, ...labels}, t)
}
