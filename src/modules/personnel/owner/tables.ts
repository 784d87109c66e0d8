declare module '#core' {
  interface Database {
    officialCertification: CertificationTable
    correctionRequest: CorrectionRequestTable
  }
}

export type CertificationTable = {
  id: string
  officialId: string
  certifiedOn: string
  certifiedAt: string
  certifiedByName: string
}

/**
 * An official's request to correct their file. `about` is an entry type or 'file'. `entryId` is the entry concerned, or
 * null if the request is to add one. `asked` holds the requested values as JSON (`RequestedChanges`), or null for a
 * free-text request.
 */
type CorrectionRequestTable = {
  id: string
  officialId: string
  about: string
  entryId: string | null
  request: string
  asked: string | null
  state: string
  askedAt: string
  askedByName: string
  answeredAt: string | null
  answeredByName: string | null
  answer: string | null
  version: number
}
