import type {RouteAccess} from '../addresses.ts'

export const searchAddresses: Record<string, RouteAccess> = {'GET /search': 'everybody'}
