// Builds `dist`, which an installed package runs. Node.js does not strip types under `node_modules`, so the sources are
// converted to plain JavaScript, with the same folder layout.
import fs from 'node:fs'
import module from 'node:module'
import {join} from 'node:path'

// Skip the build when npm is only installing dependencies in a clone of Mukda, which runs from its sources. Do build
// when another project installs Mukda from a Git URL; npm's project folder is then that project's. npm runs only
// `prepare` in that case, which is why this cannot be a `prepack` script.
const {npm_command: command, npm_config_local_prefix: project, npm_package_json: manifest} = process.env
const isOwnProject = project && join(project, 'package.json') === manifest
if (isOwnProject && command !== 'pack' && command !== 'publish') process.exit(0)

// An older Node.js must reach this check, so this file is plain JavaScript and uses no named imports that it might
// lack.
if (!module.stripTypeScriptTypes) {
  process.stderr.write(
    `Node.js ${process.versions.node} cannot build Mukda. Run \`npm ci\` first: it brings the right one.\n`,
  )
  process.exit(1)
}
const {cpSync, globSync, readFileSync, rmSync, writeFileSync} = fs

process.chdir(join(import.meta.dirname, '..'))
rmSync('dist', {recursive: true, force: true})
for (const folder of ['src', 'migrations', 'rules', 'views', 'docs'])
  cpSync(folder, join('dist', folder), {recursive: true, filter: (file) => !file.endsWith('.ts')})
// Points the aliases in `imports` to the built files.
writeFileSync(
  join('dist', 'package.json'),
  readFileSync('package.json', 'utf8').replace(/(: "\.\/src\/[^"]*)\.ts"/g, '$1.js"'),
)
for (const file of globSync('{src,migrations}/**/*.ts'))
  writeFileSync(join('dist', `${file.slice(0, -3)}.js`), script(readFileSync(file, 'utf8')))

/** Strips the types from a source file, and changes `.ts` to `.js` in the relative paths of modules and workers. */
function script(source) {
  return module.stripTypeScriptTypes(source).replace(/(['"])(\.\.?\/[^'"\n]+)\.ts\1/g, '$1$2.js$1')
}
