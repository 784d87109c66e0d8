import {hash, randomBytes} from 'node:crypto'

/** Tokens are stored hashed: SHA-256, hexadecimal. */
export const hashToken = (token: string): string => hash('sha256', token)

export const newToken = (): string => randomBytes(32).toString('base64url')
