// While the database is unavailable, polls `/health` every few seconds and reloads the page once it is back.
async function isBack() {
  try {
    return (await fetch('/health')).ok
  } catch {
    return false
  }
}

async function retry() {
  if (await isBack()) location.reload()
  else setTimeout(retry, 5000)
}

if (document.querySelector('[data-retry]')) setTimeout(retry, 5000)
