import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    certificate: CertificateTable
  }
}

export type CertificateState = 'waiting' | 'issued' | 'refused' | 'revoked'

/** `said` is the text as it was issued, as JSON (`Said`). `reason` is why it was refused or revoked. */
type CertificateTable = {
  id: string
  officialId: string
  purpose: string | null
  withSalary: number
  state: CertificateState
  askedAt: string
  askedByName: string
  answeredAt: string | null
  answeredByName: string | null
  reason: string | null
  number: number | null
  numberYear: number | null
  issuedOn: Day | null
  said: string | null
  version: number
}
