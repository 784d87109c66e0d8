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
 * `about` is the part of the file: a kind of entry, or 'file'. `entryId` is the entry, null if one is missing from
 * the file. `asked` has the wanted values as JSON (`Asked`), null if the request is only in words.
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
