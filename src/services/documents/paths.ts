/**
 * Returns the path of the wording editor. `name` identifies a template or another editable document, such as an
 * approval request.
 */
export const editDocumentWordingPath = (name: string, subjectId: string): string =>
  `/documents/${name}/${subjectId}/wording`

export const signedOriginalPath = (name: string, subjectId: string, edition: number | string): string =>
  `/documents/${name}/${subjectId}/originals/${edition}`

export const signedCopiesPath = (name: string, subjectId: string): string =>
  `/documents/${name}/${subjectId}/signed-copies`

export const emblemPath = '/documents/emblem'

/** The address of a document's last approved edition, for a record whose print page shows the draft of an amendment. */
export const approvedEditionPath = (printPath: string): string => `${printPath}?edition=approved`
