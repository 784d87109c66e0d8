// Makes what an installed package runs, in `dist`: Node.js takes no types away below `node_modules`, so the program goes
// there as plain JavaScript, in folders that lie to each other as here.
import fs from 'node:fs'
import module from 'node:module'
import {join} from 'node:path'

// A clone runs its sources. This cannot be `prepack`, because for a git address npm runs only `prepare`; the project that
// npm works on is then the one that installs Mukda.
const {npm_command: command, npm_config_local_prefix: project, npm_package_json: manifest} = process.env
const isOwnProject = project && join(project, 'package.json') === manifest
if (isOwnProject && command !== 'pack' && command !== 'publish') process.exit(0)

// an older Node.js must get this far, so the file is JavaScript and imports nothing by name that it might lack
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
// the aliases of `imports` lead to the built files
writeFileSync(
  join('dist', 'package.json'),
  readFileSync('package.json', 'utf8').replace(/(: "\.\/src\/[^"]*)\.ts"/g, '$1.js"'),
)
for (const file of globSync('{src,migrations}/**/*.ts'))
  writeFileSync(join('dist', `${file.slice(0, -3)}.js`), script(readFileSync(file, 'utf8')))

/** Modules and workers are named by their path, which begins with a dot. */
function script(source) {
  return module.stripTypeScriptTypes(source).replace(/(['"])(\.\.?\/[^'"\n]+)\.ts\1/g, '$1$2.js$1')
}
