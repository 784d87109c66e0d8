// Prints the routes of this version's pages, in the shape of OpenAPI's `paths`.
import {openDatabase} from '#core'
import {depsWithDatabase} from '../../support/app.ts'
import {allRoutes} from '../../support/pages/all-routes.ts'
import type {OpenApiPaths} from './routes.ts'

const paths: OpenApiPaths['paths'] = {}
for (const {method, path} of await allRoutes(depsWithDatabase(openDatabase('sqlite::memory:'), {demo: true}))) {
  const template = path.replace(/:(\w+)/g, '{$1}')
  paths[template] = {...paths[template], [method.toLowerCase()]: {}}
}
process.stdout.write(JSON.stringify({paths}), () => process.exit())
