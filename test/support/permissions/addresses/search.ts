import type {RouteAccess} from '../addresses.ts'

export const searchRouteAccess: Record<string, RouteAccess> = {'GET /search': 'everybody'}
