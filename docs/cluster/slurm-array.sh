#!/bin/bash
# Runs one shard of a sweep in each task:  sbatch --array=0-99 slurm-array.sh SCENARIO DIRECTORY
# REGENTE_HOME is the unpacked archive or the checkout; without it, the directory of the command is the checkout.
# The array must begin at 0; its size is the number of shards. Submit it again to continue after a time limit.
#SBATCH --job-name=regente-sweep
#SBATCH --cpus-per-task=4
#SBATCH --mem=4G
#SBATCH --time=04:00:00
#SBATCH --requeue

scenario=${1:?usage: sbatch --array=0-99 slurm-array.sh SCENARIO DIRECTORY}
results=${2:?usage: sbatch --array=0-99 slurm-array.sh SCENARIO DIRECTORY}
if [ "${SLURM_ARRAY_TASK_MIN:-0}" -ne 0 ]; then
    echo "the job array must begin at 0, as in --array=0-99" >&2
    exit 2
fi
shards=$((SLURM_ARRAY_TASK_MAX + 1))

cd "$SLURM_SUBMIT_DIR" || exit 2
regente=${REGENTE_HOME:-.}/regente
[ -x "$regente" ] || regente=${REGENTE_HOME:-.}/bin/regente
REGENTE_NO_BUILD=1 "$regente" sim sweep "$scenario" \
    --shard "$SLURM_ARRAY_TASK_ID/$shards" --jobs "${SLURM_CPUS_PER_TASK:-1}" --out "$results"
status=$?
# Status 1 is a result, which sim merge reports, and needs no retry. Without a result file, the JVM could not start.
[ "$status" -eq 1 ] && ls "$results"/*."$SLURM_ARRAY_TASK_ID-of-$shards.shard" >/dev/null 2>&1 && exit 0
exit "$status"
