import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    certificate: CertificateTable
  }
}

export type CertificateState = 'waiting' | 'issued' | 'refused' | 'revoked'

/**
 * A request for a certificate and its outcome. `said` is the issued text (`CertificatePayload` as JSON). `reason` is
 * why it was refused or revoked.
 */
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
